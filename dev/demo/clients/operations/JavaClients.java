import java.util.function.BiConsumer;

/** {@code java JavaClients WAY...}; see run.sh. */
final class JavaClients {

    public static void main(String[] ways) throws Exception {
        for (String way : ways) {
            for (String kind : Probe.KINDS) {
                Probe.start("Jedis", way, kind, setKeys(WithJedis.connect(way)::set));
                Probe.start("Lettuce", way, kind, setKeys(WithLettuce.connect(way)::set));
            }
        }
    }

    private static Probe.Write setKeys(BiConsumer<String, String> set) {
        return () -> "abcdefghijkl".chars().forEach(key -> set.accept(Character.toString(key), "x"));
    }
}
