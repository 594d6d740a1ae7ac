package io.reprise.broker.web.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import javax.naming.NamingException;
import javax.naming.directory.BasicAttributes;
import javax.naming.directory.SearchResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LdapFilterTest {
    @ParameterizedTest
    @CsvSource({
        "uid={0}, uid, checkout, checkout till",
        "(userid={0}), uid, checkout, checkout",
        "(uid:caseExactMatch:={0}), uid, Till, Till till",
        "(&(objectClass=person)(|(UID={0})(mail={0}))), mail, a@b, a@b till",
        "(|(uid={0})(mail={0}@shop)), mail, ann@elsewhere, till",
        "(mail={0}@*), mail, desk@shop, desk",
        "(proxyAddresses=smtp:{0}), proxyAddresses, SMTP:a@b, a@b"
    })
    void findsTheNamesThatMatchAnEntry(String filter, String attribute, String value, String names)
            throws NamingException {
        assertThat(new LdapFilter(filter).namesOf(entry(attribute, value))).containsExactly(names.split(" "));
    }

    @Test
    void refusesAnEntryWithTooManyNames() {
        SearchResult entry = entry("uid", "till");
        IntStream.range(0, 100).forEach(i -> entry.getAttributes().get("uid").add("till" + i));

        assertThatThrownBy(() -> new LdapFilter("(uid={0})").namesOf(entry)).hasMessageContaining("101 names");
    }

    private static SearchResult entry(String attribute, String value) {
        SearchResult entry = new SearchResult("uid=till", null, new BasicAttributes(attribute, value, true));
        entry.setNameInNamespace("uid=till,ou=people");
        return entry;
    }
}
