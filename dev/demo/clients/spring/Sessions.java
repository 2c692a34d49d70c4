import jakarta.servlet.http.HttpServletRequest;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisRepositoriesAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A Spring Boot app with sessions in Redis, whose users log in throughout the operations: {@code java Sessions WAY}. */
@EnableAutoConfiguration(exclude = RedisRepositoriesAutoConfiguration.class)
@RestController
public class Sessions {

    @GetMapping("/visit")
    String visit(HttpServletRequest request) {
        return String.valueOf(request.getSession().getAttribute("user"));
    }

    /** Changes the session ID, as Spring Security does. */
    @GetMapping("/login")
    void logIn(HttpServletRequest request) {
        request.changeSessionId();
        request.getSession().setAttribute("user", "alice");
    }

    public static void main(String[] args) throws Exception {
        for (String kind : Probe.KINDS) {
            ApplicationContext app = SpringApplication.run(
                    Sessions.class,
                    "--spring.config.location=file:/app/spring/application.properties",
                    "--server.address=" + System.getenv("POD_IP"),
                    "--server.port=0",
                    "--server.servlet.session.timeout=30s",
                    "--spring.main.banner-mode=off",
                    "--logging.level.root=off");
            String address = "http://" + System.getenv("POD_IP") + ":" + app.getEnvironment().getProperty("local.server.port");
            CookieManager cookies = new CookieManager();
            HttpClient browser = HttpClient.newBuilder().cookieHandler(cookies).build();
            Probe.start("Spring Boot", args[0], kind, () -> {
                for (int user = 0; user < (kind.equals("busy") ? 1 : 6); user++) {
                    cookies.getCookieStore().removeAll();
                    String page = "";
                    for (String path : List.of("/visit", "/login", "/visit")) {
                        page = browser.send(HttpRequest.newBuilder(URI.create(address + path)).build(), HttpResponse.BodyHandlers.ofString()).body();
                    }
                    if (!page.equals("alice")) {
                        throw new IllegalStateException("the login failed");
                    }
                }
            });
        }
    }
}
