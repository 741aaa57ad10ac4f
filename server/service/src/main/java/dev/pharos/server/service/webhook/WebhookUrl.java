package dev.pharos.server.service.webhook;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * The URL of a webhook's receiver. The host and the port are separate fields, because {@link URI}
 * cannot parse a host name that contains an underscore. Docker Compose allows such names.
 */
public record WebhookUrl(URI uri, String host, int port) {
    private static final int PORT_MAX = 65_535;

    /**
     * Parses a URL. Returns empty unless it is an HTTP or HTTPS URL with a host, and without user
     * information or a fragment.
     */
    public static Optional<WebhookUrl> parse(String text) {
        try {
            URI uri = new URI(new URI(text).toASCIIString());
            URI plain = new URI(text.replace('_', 'x'));
            boolean isEncrypted = "https".equalsIgnoreCase(uri.getScheme());
            int standardPort = isEncrypted ? 443 : 80;
            int port = plain.getPort() < 0 ? standardPort : plain.getPort();
            if (!(isEncrypted || "http".equalsIgnoreCase(uri.getScheme()))
                    || plain.getHost() == null
                    || port == 0
                    || port > PORT_MAX
                    || plain.getRawUserInfo() != null
                    || plain.getRawFragment() != null) {
                return Optional.empty();
            }
            String host = uri.getRawAuthority().substring(0, plain.getHost().length());
            return Optional.of(new WebhookUrl(uri, host, port));
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    public boolean isEncrypted() {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    /** Returns only the host and the port, because the path may contain a token. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
