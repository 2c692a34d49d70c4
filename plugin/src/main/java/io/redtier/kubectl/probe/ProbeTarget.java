package io.redtier.kubectl.probe;

import io.redtier.kubectl.gateway.ServiceAddress;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Where probes go.
 *
 * @param connectTo the address to connect to instead of the URL's; may be null
 * @param caFile the CAs to trust instead of the system's; may be null
 * @param headers the user's headers, such as credentials
 */
public record ProbeTarget(URI url, ServiceAddress connectTo, Path caFile, List<Map.Entry<String, String>> headers) {

    /**
     * Reads the options of the command.
     *
     * @throws PluginFailure if the URL or a header is malformed
     */
    public static ProbeTarget parse(String url, String connectTo, Path caFile, List<String> headers) {
        return new ProbeTarget(
                url(url),
                connectTo == null ? null : ServiceAddress.parse("--connect-to", connectTo),
                caFile,
                headers.stream().map(ProbeTarget::header).toList());
    }

    private static URI url(String text) {
        URI url;
        try {
            url = new URI(new URI(text).toASCIIString());
        } catch (URISyntaxException e) {
            url = null;
        }
        if (url == null
                || !("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                || url.getHost() == null
                || url.getPort() > 65_535
                || url.getRawUserInfo() != null) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "--verify needs an HTTP or HTTPS URL without credentials, such as https://shop.example/api/items");
        }
        return url;
    }

    /** The message does not quote the header, which may hold credentials. */
    private static Map.Entry<String, String> header(String line) {
        if (!line.matches("[\\w!#$%&'*+.^`|~-]+:[ -~]*")) {
            throw new PluginFailure(ExitCode.USAGE, "a --header is malformed; use 'Name: value', in ASCII");
        }
        String[] parts = line.split(":", 2);
        return Map.entry(parts[0], parts[1].strip());
    }

    boolean usesTls() {
        return url.getScheme().equals("https");
    }

    int port() {
        return url.getPort() > 0 ? url.getPort() : usesTls() ? 443 : 80;
    }

    String path() {
        return url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    }
}
