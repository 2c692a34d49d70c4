import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** Copies the classes of some packages from one jar to another, without their code. See {@code dev/api/record}. */
final class Signatures {

    /** Keeps the output reproducible. */
    private static final LocalDateTime TIMESTAMP = LocalDateTime.of(2026, 1, 1, 0, 0);

    private Signatures() {}

    /** Takes the source jar, the target jar and the package names. */
    public static void main(String[] args) throws IOException {
        List<String> packages = List.of(args).subList(2, args.length);
        try (ZipFile source = new ZipFile(args[0]);
                ZipOutputStream target = new ZipOutputStream(Files.newOutputStream(Path.of(args[1])))) {
            for (ZipEntry entry : source.stream()
                    .filter(entry -> isClassIn(packages, entry.getName()))
                    .sorted(Comparator.comparing(ZipEntry::getName))
                    .toList()) {
                ClassWriter signatures = new ClassWriter(0);
                new ClassReader(source.getInputStream(entry))
                        .accept(signatures, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(TIMESTAMP);
                target.putNextEntry(copy);
                target.write(signatures.toByteArray());
            }
        }
    }

    private static boolean isClassIn(List<String> packages, String file) {
        return file.endsWith(".class")
                && packages.contains(
                        file.substring(0, Math.max(0, file.lastIndexOf('/'))).replace('/', '.'));
    }
}
