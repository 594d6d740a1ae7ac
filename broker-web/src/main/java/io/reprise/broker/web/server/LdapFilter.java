package io.reprise.broker.web.server;

import io.reprise.broker.model.access.ClientIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;

/** The search filter of an LDAP realm [RFC 4515], in which <code>{0}</code> stands for the name that a user logs in with. Immutable. */
final class LdapFilter {
    private static final int MAX_NAMES = 100;

    /** An attribute, and the texts before and after the name. */
    private static final Pattern TERM = Pattern.compile("([\\w.;-]+)(?::[^=()]*|~)?=([^()]*?)\\*?\\{0}\\*?([^()]*)");

    private final List<MatchResult> terms;

    LdapFilter(String text) {
        terms = TERM.matcher(text).results().toList();
    }

    List<String> attributes() {
        return terms.stream().map(term -> term.group(1)).distinct().toList();
    }

    /**
     * Returns the names that find an entry which was read with {@link #attributes}.
     *
     * @throws NamingException if it has too many
     */
    List<String> namesOf(SearchResult entry) throws NamingException {
        Set<String> names = new TreeSet<>();
        for (MatchResult term : terms) {
            Pattern form = Pattern.compile("(?isu)" + literal(term.group(2)) + "(.+?)" + literal(term.group(3)));
            for (Object value : values(entry, term.group(1))) {
                Matcher name = form.matcher(value.toString());
                if (name.matches() && name.group(1).length() <= ClientIdentity.LONGEST_USERNAME) {
                    names.add(name.group(1));
                }
            }
        }
        if (names.size() > MAX_NAMES) {
            throw new NamingException(
                    "The entry has " + names.size() + " names; at most " + MAX_NAMES + " are allowed");
        }
        return List.copyOf(names);
    }

    private static String literal(String text) {
        return Pattern.quote(text).replace("*", "\\E.*\\Q");
    }

    /** A directory may answer with a synonym or subtype of the attribute, or show it only in the DN. */
    private List<Object> values(SearchResult entry, String attribute) throws NamingException {
        List<Object> values = new ArrayList<>();
        for (Attribute each : Collections.list(entry.getAttributes().getAll())) {
            if (attribute.equalsIgnoreCase(each.getID())
                    || attributes().stream().noneMatch(each.getID()::equalsIgnoreCase)) {
                values.addAll(Collections.list(each.getAll()));
            }
        }
        LdapName dn = new LdapName(entry.getNameInNamespace());
        Attribute inDn = dn.getRdn(dn.size() - 1).toAttributes().get(attribute);
        if (inDn != null) {
            values.add(inDn.get());
        }
        return values;
    }
}
