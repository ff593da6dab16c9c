import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Receives OneHall's webhooks: verifies the signature, skips duplicates, and reads the event's case.
 *
 * <p>It needs only a JDK, 11 or newer: {@code java WebhookReceiver.java PORT}. events-java.md has its settings.
 */
public class WebhookReceiver {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final long MAX_CLOCK_SKEW_SECONDS = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Path HANDLED_FILE = Path.of("webhooks.handled");
    private static final Pattern JSON_TOKEN = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"(\\s*:)?|[{}\\[\\]]");

    private final String issuer = requireSetting("ONEHALL_ISSUER");
    private final String clientId = requireSetting("ONEHALL_CLIENT_ID");
    private final String clientSecret = requireSetting("ONEHALL_CLIENT_SECRET");
    private final byte[] signingKey = readSigningKey();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<String> handled = new HashSet<>();
    private String token;

    public static void main(String[] args) throws IOException {
        if (args.length != 1 || !args[0].matches("\\d{1,5}")) {
            exit("Usage: java WebhookReceiver.java PORT");
        }
        WebhookReceiver receiver = new WebhookReceiver();
        if (Files.exists(HANDLED_FILE)) {
            receiver.handled.addAll(Files.readAllLines(HANDLED_FILE));
        }
        // Without an executor the server has one thread, so two deliveries of one event cannot race.
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
        server.createContext("/onehall", receiver::respond);
        server.start();
        System.out.println("Listening at http://127.0.0.1:" + args[0] + "/onehall");
    }

    /** Put your own work here. The case has the form, which is personal data: keep it out of logs. */
    private void handle(String event) throws IOException, InterruptedException {
        String type = findString(event, "type").orElseThrow();
        Optional<String> number = findString(event, "data", "number");
        if (number.isEmpty()) {
            System.out.println(type);
            return;
        }
        String status = readCase(number.get()).flatMap(json -> findString(json, "status")).orElse("(no access)");
        System.out.println(type + " " + number.get() + " " + status);
    }

    private void respond(HttpExchange exchange) throws IOException {
        int status;
        try {
            status = receive(exchange.getRequestHeaders(), exchange.getRequestBody().readNBytes(MAX_BODY_BYTES));
        } catch (Exception error) {
            System.err.println("Not handled, so OneHall will retry: " + error);
            status = 503;
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    private int receive(Headers headers, byte[] body) throws Exception {
        if (!isAuthentic(headers, body)) {
            System.err.println("Wrong signature or timestamp. Check ONEHALL_WEBHOOK_SECRET and the clock.");
            return 401;
        }
        String id = headers.getFirst("webhook-id");
        if (!handled.contains(id)) {
            handle(new String(body, UTF_8));
            // The id is saved after the work, so a crash between the two repeats the event and never loses it.
            Files.write(HANDLED_FILE, List.of(id), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            handled.add(id);
        }
        return 204;
    }

    private boolean isAuthentic(Headers headers, byte[] body) throws GeneralSecurityException {
        String id = headers.getFirst("webhook-id");
        String timestamp = headers.getFirst("webhook-timestamp");
        String signatures = headers.getFirst("webhook-signature");
        if (id == null || signatures == null || timestamp == null || !timestamp.matches("\\d{1,12}")) {
            return false;
        }
        if (Math.abs(Instant.now().getEpochSecond() - Long.parseLong(timestamp)) > MAX_CLOCK_SKEW_SECONDS) {
            return false;
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(signingKey, "HmacSHA256"));
        mac.update((id + "." + timestamp + ".").getBytes(UTF_8));
        String expected = "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
        // After a rotation, both the new and the previous secret sign.
        for (String signature : signatures.split(" ")) {
            if (MessageDigest.isEqual(expected.getBytes(UTF_8), signature.getBytes(UTF_8))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the case as JSON, or nothing if this client may not see it, as after a transfer. */
    private Optional<String> readCase(String number) throws IOException, InterruptedException {
        if (token == null) {
            token = fetchToken();
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(issuer + "/api/v1/cases/" + number));
        HttpResponse<String> response = send(request, "Bearer " + token);
        if (response.statusCode() == 401) {
            token = fetchToken();
            response = send(request, "Bearer " + token);
        }
        String problem = findString(response.body(), "type").orElse("");
        if (problem.matches("urn:onehall:problem:(not-found|handled-elsewhere)")) {
            return Optional.empty();
        }
        return Optional.of(requireSuccess(response));
    }

    private String fetchToken() throws IOException, InterruptedException {
        // RFC 6749, section 2.3.1: both parts are form-encoded first.
        String credentials = URLEncoder.encode(clientId, UTF_8) + ":" + URLEncoder.encode(clientSecret, UTF_8);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(issuer + "/oauth/token"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials"));
        String basic = Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
        return findString(requireSuccess(send(request, "Basic " + basic)), "access_token").orElseThrow();
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String authorization)
            throws IOException, InterruptedException {
        request.setHeader("Authorization", authorization).timeout(TIMEOUT);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
    }

    private static String requireSuccess(HttpResponse<String> response) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException(response.uri() + " returned " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    /**
     * Returns the string at a path of member names. The JDK has no JSON parser. This decodes no escapes, which codes
     * and tokens do not have: read forms with your own library, such as Jackson.
     */
    private static Optional<String> findString(String json, String... path) {
        List<String> current = new ArrayList<>();
        Matcher match = JSON_TOKEN.matcher(json);
        while (match.find()) {
            String text = match.group(1);
            if (match.group().equals("{") || match.group().equals("[")) {
                current.add("");
            } else if (current.isEmpty()) {
                break;
            } else if (text == null) {
                current.remove(current.size() - 1);
            } else if (match.group(2) != null) {
                current.set(current.size() - 1, text);
            } else if (current.equals(List.of(path))) {
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }

    private static byte[] readSigningKey() {
        String secret = requireSetting("ONEHALL_WEBHOOK_SECRET");
        if (!secret.matches("whsec_[A-Za-z0-9+/]+=*")) {
            exit("Set ONEHALL_WEBHOOK_SECRET to the subscription's secret, which begins with whsec_.");
        }
        return Base64.getDecoder().decode(secret.substring("whsec_".length()));
    }

    private static String requireSetting(String name) {
        String value = System.getenv(name);
        if (value == null || value.isEmpty()) {
            exit("Set the environment variable " + name + ".");
        }
        return value;
    }

    private static void exit(String message) {
        System.err.println(message);
        System.exit(2);
    }
}
