package io.reprise.broker.cli.migrate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a configuration file or descriptor. Children are found by local name, and values have their expressions resolved. */
record Xml(String file, Element element, Expressions expressions) {

    static Xml parse(String file, byte[] content, Expressions expressions) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setNamespaceAware(true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // Old descriptors name a DTD, which must not be fetched.
            builder.setEntityResolver((publicId, systemId) -> new InputSource(new StringReader("")));
            builder.setErrorHandler(new DefaultHandler());
            return new Xml(
                    file, builder.parse(new ByteArrayInputStream(content)).getDocumentElement(), expressions);
        } catch (SAXParseException e) {
            throw new UnreadableInputException(
                    file, "invalid XML in line " + e.getLineNumber() + ": " + e.getMessage());
        } catch (SAXException | IOException | ParserConfigurationException e) {
            throw new UnreadableInputException(file, "invalid XML: " + e.getMessage());
        }
    }

    String tag() {
        return element.getLocalName();
    }

    String namespace() {
        return Objects.requireNonNullElse(element.getNamespaceURI(), "");
    }

    List<Xml> children() {
        List<Xml> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                children.add(new Xml(file, child, expressions));
            }
        }
        return children;
    }

    /** Returns the elements at a path of names below this one. */
    List<Xml> all(String... path) {
        Stream<Xml> found = Stream.of(this);
        for (String tag : path) {
            found = found.flatMap(parent -> parent.children().stream())
                    .filter(child -> child.tag().equals(tag));
        }
        return found.toList();
    }

    /** Returns the elements of a name at any depth. */
    Stream<Xml> descendants(String tag) {
        return children().stream()
                .flatMap(child -> child.tag().equals(tag) ? Stream.of(child) : child.descendants(tag));
    }

    boolean has(String attribute) {
        return element.hasAttribute(attribute);
    }

    /** Returns an attribute as it is written; empty if it is missing. */
    String raw(String attribute) {
        return element.getAttribute(attribute);
    }

    String get(String attribute) {
        return expressions.resolve(file, raw(attribute)).strip();
    }

    List<String> words(String attribute) {
        return List.of(get(attribute).split("\\s+", -1));
    }

    String name() {
        String name = get("name");
        if (name.isEmpty()) {
            throw new UnreadableInputException(file, "a " + tag() + " has no name");
        }
        return name;
    }

    boolean flag(String attribute, boolean fallback) {
        String text = get(attribute);
        if (!text.matches("(?i)|true|false")) {
            throw invalid(attribute, "true or false");
        }
        return text.isEmpty() ? fallback : Boolean.parseBoolean(text);
    }

    /** Returns the text of the first child of a name; empty if there is none. */
    String childText(String tag) {
        return all(tag).stream()
                .map(child -> expressions
                        .resolve(file, child.element.getTextContent())
                        .strip())
                .findFirst()
                .orElse("");
    }

    UnreadableInputException invalid(String attribute, String allowed) {
        return new UnreadableInputException(
                file,
                "%s of %s '%s' is '%s'; allowed: %s".formatted(attribute, tag(), raw("name"), get(attribute), allowed));
    }
}
