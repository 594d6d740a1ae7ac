package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests discovery, keys and single sign-on against a stub, which can answer as Keycloak does not. */
class OpenIdProviderTest {
    private static RSAKey key;

    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> properties = new HashMap<>();
    private final HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    private Instant now = Instant.ofEpochSecond(1_000);

    OpenIdProviderTest() throws IOException {}

    @BeforeAll
    static void createKey() throws JOSEException {
        key = new RSAKeyGenerator(2048).keyID("one").generate();
    }

    @BeforeEach
    void start() {
        provider.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String body = documents.getOrDefault(exchange.getRequestURI().getPath(), "<html>");
            exchange.sendResponseHeaders(body.contains("'error'") ? 401 : 200, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
            exchange.close();
        });
        provider.start();
        describe("");
        publish(key);
        set("issuer", issuer + "/");
        set("audience", "reprise");
        set("clientId", "console");
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    void acceptsAKeyWithoutUseAndAClockThatIsAhead() throws JOSEException {
        assertThat(service().userOf(token("'exp':9000,'nbf':1003")).name()).isEqualTo("till");
        assertThatThrownBy(() -> service().userOf(token("'exp':9000,'nbf':1061")))
                .hasMessageContaining("not valid yet");
    }

    @Test
    void refusesATokenWithoutExpiry() {
        assertThatThrownBy(() -> service().userOf(token("'iat':1000"))).hasMessageContaining("no claim exp");
    }

    @Test
    void keyServesOnlyItsStatedUseAndAlgorithm() {
        for (JWK other : List.of(
                new RSAKey.Builder(key).keyUse(KeyUse.ENCRYPTION).build(),
                new RSAKey.Builder(key).algorithm(JWSAlgorithm.PS256).build())) {
            publish(other);
            assertThatThrownBy(() -> service().userOf(token("'exp':9000"))).hasMessageContaining("no key 'one'");
        }
    }

    @Test
    void acceptsAnEllipticCurveKeyWithoutAnId() throws JOSEException {
        ECKey curve = new ECKeyGenerator(Curve.P_256).generate();
        publish(curve);
        JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), claims("'exp':9000"));
        token.sign(new ECDSASigner(curve));

        assertThat(service().userOf(token.serialize()).name()).isEqualTo("till");
    }

    @Test
    void keyOutlastsAnOutageButNotItsWithdrawal() throws JOSEException {
        LoginService service = service();
        String token = token("'exp':9000");
        assertThat(service.needsProviderFor(token)).isTrue();
        service.userOf(token);

        documents.remove("/keys");
        now = now.plusSeconds(301);
        assertThat(service.needsProviderFor(token)).isFalse();
        assertThat(service.userOf(token).name()).isEqualTo("till");
        assertThatThrownBy(() -> service().userOf(token)).hasMessageContaining("unavailable");

        documents.put("/keys", "{'keys':[]}");
        now = now.plusSeconds(31);
        requests.clear();
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThatThrownBy(() -> service.userOf(token)).hasMessageContaining("no key");
        }
        assertThat(requests).hasSize(2);
    }

    /** The stub is its own proxy. Only a request to a proxy has an absolute URI. */
    @Test
    void usesTheProxyOfTheJvm() throws JOSEException {
        ProxySelector before = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(provider.getAddress()));
        try {
            service().userOf(token("'exp':9000"));
        } finally {
            ProxySelector.setDefault(before);
        }

        assertThat(requests).hasSize(2).allMatch(request -> request.startsWith(issuer));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audience=urn:shop/api", " audience = urn%3Ashop%2Fapi & "})
    void signInPageGetsTheConfiguredParameters(String parameters) {
        set("authorizationParameters", parameters);

        assertThat(service().authorizationUrl("v"))
                .startsWith(issuer + "/auth?p=1&audience=urn%3Ashop%2Fapi&response_type=code");
    }

    @ParameterizedTest
    @ValueSource(strings = {"audience", "state=1", "a=1&a=2", "a=1, b=2", "a=100%"})
    void ambiguousParametersAreRefused(String parameters) {
        set("authorizationParameters", parameters);

        assertThatThrownBy(this::service).hasMessageContaining("reprise.login.authorizationParameters");
    }

    @Test
    void clientAuthenticatesAsTheProviderExpects() {
        documents.put("/token", "{'access_token':'t','token_type':'bearer'}");
        assertThat(redeem()).contains(" null ", "client_id=console", "code_verifier=v");

        set("clientSecret", "a+b%");
        assertThat(redeem())
                .contains(Base64.getEncoder().encodeToString("console:a%2Bb%25".getBytes(UTF_8)))
                .doesNotContain("client_secret");

        describe(",'token_endpoint_auth_methods_supported':['client_secret_post']");
        assertThat(redeem()).contains(" null ", "client_secret=a%2Bb%25");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    {'error':'invalid_client','error_description':'Wrong secret'} | invalid_client Wrong secret
    {'access_token':'t','token_type':'DPoP'}                      | not Bearer
    {'access_token':'t','id_token':'FOREIGN'}                     | for [reprise]
    <html>                                                        | unavailable
    """)
    void failedSignInNamesItsCause(String answer, String cause) throws JOSEException {
        documents.put("/token", answer.replace("FOREIGN", token("'exp':9000")));

        assertThatThrownBy(this::redeem).hasMessageContaining(cause);
    }

    /** Returns the request that the provider got. */
    private String redeem() {
        assertThat(service().singleSignOn().redeem("c", "v", issuer)).isEqualTo("t");
        return requests.get(requests.size() - 1);
    }

    private void describe(String more) {
        documents.put(
                "/.well-known/openid-configuration",
                "{'issuer':'@','jwks_uri':'@/keys','authorization_endpoint':'@/auth?p=1','token_endpoint':'@/token'"
                                .replace("@", issuer)
                        + more + "}");
    }

    private void publish(JWK published) {
        documents.put("/keys", "{'keys':[{'kty':'future'},{'kty':'RSA'},null," + published.toPublicJWK() + "]}");
    }

    private void set(String name, String value) {
        properties.put("reprise.login." + name, value);
    }

    private LoginService service() {
        return new LoginService(properties, () -> now);
    }

    private Payload claims(String times) {
        return new Payload(("{'iss':'" + issuer + "','aud':'reprise','sub':'till'," + times + "}").replace('\'', '"'));
    }

    private String token(String times) throws JOSEException {
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("one").build(), claims(times));
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }
}
