package io.redtier.sidecar.transparency;

import static java.nio.file.StandardOpenOption.APPEND;

import com.google.protobuf.Empty;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.redtier.testredis.ReservedPorts;
import io.redtier.testredis.Waits;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;

/** A real server with its default settings, which records the header {@value #ID} of each POST that it processes. */
final class RealServer implements AutoCloseable {
    static final String ID = "x-id";
    static final String METHOD = "shop.Orders/Add";

    enum Product {
        GUNICORN("gunicorn", false, 2),
        NODE("node", false, 5),
        NGINX("nginx", false, 75),
        NGINX_H2C("nginx", true, 75),
        TOMCAT("", false, 60),
        /** Has no idle timeout by default, so the pauses meet that of the sidecar. */
        GRPC_JAVA("", true, 5);

        final String program;
        final boolean h2c;
        final int idleSeconds;

        Product(String program, boolean h2c, int idleSeconds) {
            this.program = program;
            this.h2c = h2c;
            this.idleSeconds = idleSeconds;
        }

        boolean isInstalled() {
            return program.isEmpty() || locate() != null;
        }

        private String locate() {
            String state = Objects.requireNonNullElse(System.getenv("REDTIER_STATE"), "../.redtier");
            return Stream.concat(
                            Stream.of(state + "/tools/gateways"),
                            Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)))
                    .map(directory -> Path.of(directory, program).toAbsolutePath())
                    .filter(Files::isExecutable)
                    .map(Path::toString)
                    .findFirst()
                    .orElse(null);
        }
    }

    final int port = ReservedPorts.next();
    private final Path directory;
    private final Path ids;
    private final AutoCloseable server;

    RealServer(Product product, Path directory) throws IOException, LifecycleException {
        this.directory = directory;
        ids = Files.createFile(directory.resolve("ids"));
        String address = "127.0.0.1:" + port;
        server = switch (product) {
            case GUNICORN -> launch(product, "orders.py", address, "--threads", "8", "--bind", address, "orders:app");
            case NODE -> launch(product, "orders.cjs", address, "orders.cjs", Integer.toString(port));
            case NGINX -> launch(product, "nginx.conf", address, "-p", ".", "-c", "nginx.conf");
            case NGINX_H2C -> launch(product, "nginx.conf", address + " http2", "-p", ".", "-c", "nginx.conf");
            case TOMCAT -> startTomcat();
            case GRPC_JAVA -> startGrpc();
        };
    }

    void awaitStart() {
        Waits.eventually("the server in " + directory + " listens")
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> new Socket("127.0.0.1", port).close());
    }

    /** Returns the ID of each processed POST, once for each time that it was processed. */
    List<String> processed() throws IOException {
        return Files.readAllLines(ids);
    }

    private AutoCloseable launch(Product product, String file, String listen, String... arguments) throws IOException {
        String source = Files.readString(Path.of("src/test/resources/transparency", file));
        Files.writeString(directory.resolve(file), source.replace("LISTEN", listen));
        Path log = directory.resolve("server.log");
        Process process = new ProcessBuilder(Stream.concat(Stream.of(product.locate()), Stream.of(arguments))
                        .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return () -> {
            List<ProcessHandle> workers = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            workers.forEach(ProcessHandle::destroyForcibly);
            System.out.print(Files.readString(log));
        };
    }

    private AutoCloseable startTomcat() throws LifecycleException {
        // Tomcat keeps its directories in system properties.
        synchronized (RealServer.class) {
            Tomcat tomcat = new Tomcat();
            tomcat.setBaseDir(directory.toString());
            tomcat.setPort(port);
            tomcat.getConnector().setProperty("address", "127.0.0.1");
            HttpServlet servlet = new HttpServlet() {
                private static final long serialVersionUID = 1;

                @Override
                protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
                    request.getInputStream().readAllBytes();
                    record(request.getHeader(ID));
                    response.getWriter().print("ok");
                }
            };
            Tomcat.addServlet(tomcat.addContext("", null), "orders", servlet).addMapping("/");
            tomcat.start();
            return () -> {
                tomcat.stop();
                tomcat.destroy();
            };
        }
    }

    private AutoCloseable startGrpc() throws IOException {
        MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(empty, empty)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(METHOD)
                .build();
        ServerCallHandler<Empty, Empty> handler =
                (call, headers) -> ServerCalls.<Empty, Empty>asyncUnaryCall((request, response) -> {
                            record(headers.get(Metadata.Key.of(ID, Metadata.ASCII_STRING_MARSHALLER)));
                            response.onNext(request);
                            response.onCompleted();
                        })
                        .startCall(call, headers);
        Server grpc = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .addService(ServerServiceDefinition.builder(method.getServiceName())
                        .addMethod(method, handler)
                        .build())
                .build()
                .start();
        return grpc::shutdownNow;
    }

    private void record(String id) {
        try {
            Files.writeString(ids, id + "\n", APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (Exception e) {
            throw new IllegalStateException("cannot stop the server in " + directory, e);
        }
    }
}
