package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeType;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of logins, and tokens that are signed with a fixed key. {@code OpenIdIT} tests a real provider. */
class LoginServiceTest {
    private static final String HEADER = "{'alg':'RS256','kid':'one'}";
    private static final String CLAIMS =
            "{'iss':'idp','aud':['other','reprise'],'sub':'till','exp':99999999999,'roles':['reprise-client']}";
    private static KeyPair keys;

    @BeforeAll
    static void createKey() throws GeneralSecurityException {
        keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    'idp'       | 'else'      | its issuer is [else]
    ,'reprise'] | ]           | its audience is [other]
    99999999999 | 60          | it expired at 1970
    'exp'       | 'nbf'       | not valid yet
    'sub'       | 'name'      | no user name in the claim sub
    'till'      | ['a','b']   | no user name in the claim sub
    'idp'       | ['idp','x'] | its issuer is [idp, x]
    99999999999 | '60'        | exp is not a number
    99999999999 | null        | exp is not a number
    'sub'       | 'typ':'ID','sub'           | Send an access token
    'sub'       | 'events':{},'sub'          | Send an access token
    'kid'       | 'typ':'logout+jwt','kid'   | Send an access token
    'kid'       | 'crit':['x'],'x':1,'kid'   | signature
    RS256       | ES256       | signature
    RS256       | none        | signature
    RS256       | HS256       | signature
    {'alg'      | ['alg'      | not a signed JSON Web Token
    """)
    void refusalNamesItsCause(String valid, String invalid, String cause) throws GeneralSecurityException {
        String token = token(HEADER.replace(valid, invalid), CLAIMS.replace(valid, invalid));

        assertThatThrownBy(() -> service(Map.of()).userOf(token)).hasMessageContaining(cause);
    }

    @Test
    void refusesChangedClaimsAndAMissingSignature() throws GeneralSecurityException {
        String token = token(HEADER, CLAIMS);
        LoginService service = service(Map.of());

        assertThat(service.userOf(token)).isEqualTo(new User("till", Set.of(Roles.CLIENT), true, List.of()));
        assertThatThrownBy(
                        () -> service.userOf(token.replace(encode(CLAIMS), encode(CLAIMS.replace("client", "admin")))))
                .hasMessageContaining("signature");
        assertThatThrownBy(() -> service.userOf(token.substring(0, token.lastIndexOf('.') + 1)))
                .hasMessageContaining("signature");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    realm_access.roles         | 'realm_access':{'roles':['On Call',null,'unknown']}
    https://example.com/roles  | 'https://example.com/roles':['On Call']
    access.shop.example.roles  | 'access':{'shop':{},'shop.example':{'roles':['On Call']}}
    group                      | 'group':'On Call'
    missing, group             | 'group':'On Call'
    scope                      | 'scope':'openid reprise-operator  reprise-browse'
    scp,group                  | 'scp':['reprise-operator'],'group':'reprise-browse'
    """)
    void mapsTheRolesAtAPath(String path, String claim) throws GeneralSecurityException {
        LoginService service = service(
                Map.of("rolesClaim", path, "roleMapping", " On Call = reprise-operator,On Call=reprise-browse, "));

        assertThat(service.userOf(token(HEADER, CLAIMS.replace("{", "{" + claim + ",")))
                        .roles())
                .containsExactlyInAnyOrder(Roles.OPERATOR, Roles.BROWSE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"'name':'ann'|ann", "'name':''|till", "'name':null|till", "'other':'ann'|till"})
    void firstClaimThatATokenHasNamesItsUser(String claim, String name) throws GeneralSecurityException {
        String token = token("{'alg':'RS256','typ':'application/at+JWT'}", CLAIMS.replace("{", "{" + claim + ","));

        assertThat(service(Map.of("usernameClaim", "name, sub")).userOf(token).name())
                .isEqualTo(name);
    }

    @Test
    void fixedKeyAcceptsATokenWithoutExpiryWithAdvice() throws GeneralSecurityException {
        BearerTokens tokens = service(Map.of()).tokens().orElseThrow();
        List<String> advice = new ArrayList<>();
        tokens.user(token(HEADER, CLAIMS));
        tokens.advise((code, subject, detail) -> advice.add(detail));
        assertThat(advice).isEmpty();

        tokens.user(token(HEADER, CLAIMS.replace("'exp'", "'iat'")));

        tokens.advise((code, subject, detail) -> advice.add(detail));
        assertThat(advice).singleElement().asString().contains("without the claim exp");
    }

    @Test
    void tokensRoleCanBeForOneVpn() throws GeneralSecurityException {
        BearerTokens tokens = service(Map.of("roleMapping", "staff=reprise-admin@hr"))
                .tokens()
                .orElseThrow();
        String token = token(HEADER, CLAIMS.replace("'reprise-client'", "'staff','reprise-client@shop'"));

        assertThat(tokens.check(token, "hr").orElseThrow().identity().administrator())
                .isTrue();
        assertThat(tokens.check(token, "shop").orElseThrow().identity())
                .matches(client -> client.vpnRole() && !client.administrator());
        assertThatThrownBy(() -> tokens.check(token, "default")).hasMessageContaining("reprise-client@default");
    }

    @Test
    void passwordWithDotsIsNotAToken() {
        assertThat(service(Map.of()).tokens().orElseThrow().check("correct.horse.battery", "default"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "isuer, x, isuer",
        "audience, '', audience",
        "issuer, '', issuer",
        "publicKey, '', issuer",
        "publicKey, MIIB..., publicKey",
        "clientSecret, x, clientId",
        "roleMapping, a=reprise-client@, roleMapping",
        "authorizationParameters, audience=x, clientId",
        "cacheSeconds, -1, cacheSeconds",
        "roleMapping, reprise-admin=ops, roleMapping",
        "roleMapping, a=reprise-client; b=reprise-admin, roleMapping"
    })
    void invalidSettingIsNamed(String name, String value, String named) {
        assertThatThrownBy(() -> service(Map.of(name, value))).hasMessageContaining("reprise.login." + named);
    }

    @Test
    void documentIsCurrent() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        for (Attribute<?> setting : LoginSettings.ALL.all()) {
            table.row(
                    "`" + setting.name() + "`",
                    setting.type() instanceof AttributeType.Text ? "text" : setting.allowed(),
                    "".equals(setting.defaultValue()) ? "empty" : "`" + setting.defaultValue() + "`",
                    setting.text());
        }
        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Logins", table);
    }

    private static LoginService service(Map<String, String> changes) {
        Map<String, String> defaults = Map.of(
                "issuer",
                "idp",
                "audience",
                "reprise",
                "publicKey",
                Base64.getMimeEncoder().encodeToString(keys.getPublic().getEncoded()));
        Map<String, String> properties = new HashMap<>();
        Stream.of(defaults, changes)
                .forEach(values -> values.forEach((name, value) -> properties.put("reprise.login." + name, value)));
        return new LoginService(properties, InstantSource.system());
    }

    private static String token(String header, String claims) throws GeneralSecurityException {
        String content = encode(header) + "." + encode(claims);
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(json.replace('\'', '"').getBytes(UTF_8));
    }
}
