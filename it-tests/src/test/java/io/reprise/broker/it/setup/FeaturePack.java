package io.reprise.broker.it.setup;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Reads the sources of the Galleon feature pack. */
final class FeaturePack {
    static final Path SOURCES =
            Path.of("../broker-ear/feature-pack/src/main/galleon").toAbsolutePath();

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^:}]+):?([^}]*)}");

    private FeaturePack() {}

    /**
     * Returns the attributes that a file's features set, in their order and by paths such as {@code /system-property/a/value}. Each
     * resource also has an entry, without a value. Expressions are resolved, and quotes removed.
     */
    static Map<String, String> attributes(String file, Map<String, String> variables) throws Exception {
        Element root = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(SOURCES.resolve(file).toFile())
                .getDocumentElement();
        Map<String, String> attributes = new LinkedHashMap<>();
        for (Element feature : elements(root, "feature")) {
            Map<String, String> parameters = new LinkedHashMap<>();
            elements(feature, "param").forEach(p -> parameters.put(p.getAttribute("name"), p.getAttribute("value")));
            String address = takeAddress(feature.getAttribute("spec"), parameters);
            attributes.put(address, "");
            parameters.forEach((name, value) -> put(attributes, address + "/" + name, resolve(value, variables)));
        }
        return attributes;
    }

    /** A spec lists the types of an address. Each type's name is a parameter, or follows it in the spec. */
    private static String takeAddress(String spec, Map<String, String> parameters) {
        StringBuilder address = new StringBuilder();
        for (String part : spec.split("\\.", -1)) {
            address.append('/').append(part);
            if (parameters.containsKey(part)) {
                address.append('/').append(parameters.remove(part));
            }
        }
        return address.toString();
    }

    private static void put(Map<String, String> attributes, String path, String value) {
        if (value.startsWith("{")) {
            attributes.put(path, "");
            for (String member : value.substring(1, value.length() - 1).split(",", -1)) {
                String[] pair = member.split("=", 2);
                attributes.put(path + "/" + pair[0], pair[1]);
            }
        } else {
            attributes.put(path, value);
        }
    }

    static String resolve(String value, Map<String, String> variables) {
        return EXPRESSION
                .matcher(value.replace("\"", ""))
                .replaceAll(match -> Matcher.quoteReplacement(
                        Stream.of(match.group(1).replace("env.", "").split(","))
                                .map(variables::get)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(match.group(2))));
    }

    private static List<Element> elements(Element parent, String name) {
        NodeList nodes = parent.getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
