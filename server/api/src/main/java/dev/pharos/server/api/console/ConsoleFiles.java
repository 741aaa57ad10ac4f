package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Field.pathEnd;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.ApiErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Serves the files of the web console from the jar.
 *
 * <p>Scripts and styles are compressed at build time. Their names contain a hash, so browsers can
 * cache them forever.
 *
 * <p>The HTML page is small and is never cached, because each response has a new nonce for the
 * Content Security Policy. The browser needs that nonce to run scripts and apply styles.
 */
public final class ConsoleFiles implements Endpoints {
    private static final String FOLDER = "/console/";
    private static final String PAGE = "index.html";
    private static final String NONCE = "__NONCE__";
    private static final int NONCE_BYTES = 16;
    private static final String MISSING =
            "This node was built without its web console. Install Node.js 26 or newer, run"
                    + " console/build.sh, and build Pharos again. The APIs work without the"
                    + " console.\n";

    private static final String FOR_GOOD = "public, max-age=31536000, immutable";
    private static final Map<String, String> TYPES =
            Map.of("js", "text/javascript;charset=UTF-8", "css", "text/css;charset=UTF-8");

    private static final Pattern HOST_WITH_PORT = Pattern.compile("[\\w.:\\[\\]-]+:\\d+");
    private static final Param<String> ASSET = pathEnd("name").required();

    private final SecureRandom random = new SecureRandom();
    private final Function<String, Optional<byte[]>> files;

    /** Serves the files in the jar. */
    public ConsoleFiles() {
        this(ConsoleFiles::read);
    }

    /**
     * Serves files from another source than the jar. The function {@code files} returns the content
     * for a file name.
     */
    ConsoleFiles(Function<String, Optional<byte[]>> files) {

        this.files = files;
    }

    /** Returns whether the jar contains the web console. A build without Node.js lacks it. */
    public static boolean isBuilt() {
        return read(PAGE).isPresent();
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ANYONE, "Returns the page of the web console")
                        .at("/", "/index.html", "/login.html")
                        .blocking(this::page),
                get(ANYONE, "Returns the icon of the web console")
                        .at("/favicon.svg")
                        .blocking(this::icon),
                get(ANYONE, "Returns a script or a style sheet of the web console")
                        .at("/assets/*")
                        .takes(ASSET)
                        .blocking(this::asset));
    }

    /**
     * Returns an absolute URL, as Nacos does, because a proxy that renames the path rewrites only
     * such URLs. The URL is relative if a proxy may have changed the port or the scheme.
     */
    private static String folderOf(HttpCall call) {
        String path = call.path();
        return call.header("Host")
                .filter(host -> HOST_WITH_PORT.matcher(host).matches())
                .filter(_ -> call.header("X-Forwarded-Proto").isEmpty())
                .map(host -> call.scheme() + "://" + host + path + "/")
                .orElse(path.substring(path.lastIndexOf('/') + 1) + "/");
    }

    private HttpResponse page(Request request) {
        String path = request.call().path();
        if (!path.endsWith("/") && !path.endsWith(".html")) {
            // Redirect to the path with a trailing slash, because the page uses relative links.
            return HttpResponse.empty(302).withHeader("Location", folderOf(request.call()));
        }
        Optional<byte[]> page = files.apply(PAGE);
        if (page.isEmpty()) {
            return HttpResponse.text(404, MISSING);
        }
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        String nonce = Base64.getEncoder().encodeToString(bytes);
        String text = new String(page.get(), UTF_8).replace(NONCE, nonce);
        return HttpResponse.of(200, "text/html;charset=UTF-8", text.getBytes(UTF_8))
                .withHeader("Cache-Control", "no-store")
                .withHeader("Content-Security-Policy", policy(nonce))
                .withHeader("X-Content-Type-Options", "nosniff")
                .withHeader("X-Frame-Options", "DENY")
                // The referrer tells the node that a request comes from its own page.
                .withHeader("Referrer-Policy", "same-origin");
    }

    private static String policy(String nonce) {
        String own = "'self' 'nonce-" + nonce + "'";
        return String.join(
                "; ",
                "default-src 'none'",
                "script-src " + own,
                "style-src " + own,
                "img-src 'self' data:",
                "connect-src 'self'",
                "base-uri 'none'",
                "form-action 'self'",
                "frame-ancestors 'none'");
    }

    private HttpResponse icon(Request request) {
        return files.apply("favicon.svg")
                .map(icon -> HttpResponse.of(200, "image/svg+xml", icon))
                .map(icon -> icon.withHeader("Cache-Control", "max-age=86400"))
                .orElseGet(() -> ApiErrors.OTHER_V1.notFound(request.call()));
    }

    private HttpResponse asset(Request request) {
        String name = request.get(ASSET);
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        Optional<byte[]> compressed =
                type == null ? Optional.empty() : files.apply("assets/" + name + ".gz");
        if (type == null || compressed.isEmpty()) {
            return ApiErrors.OTHER_V1.notFound(request.call());
        }
        boolean isWanted =
                request.call()
                        .header("Accept-Encoding")
                        .filter(codings -> codings.contains("gzip"))
                        .isPresent();
        HttpResponse file =
                isWanted
                        ? HttpResponse.of(200, type, compressed.get())
                                .withHeader("Content-Encoding", "gzip")
                        : HttpResponse.of(200, type, decompress(compressed.get()));
        return file.withHeader("Cache-Control", FOR_GOOD)
                .withHeader("Vary", "Accept-Encoding")
                .withHeader("X-Content-Type-Options", "nosniff");
    }

    private static byte[] decompress(byte[] compressed) {
        try (InputStream file = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<byte[]> read(String name) {
        try (InputStream file = ConsoleFiles.class.getResourceAsStream(FOLDER + name)) {
            return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
