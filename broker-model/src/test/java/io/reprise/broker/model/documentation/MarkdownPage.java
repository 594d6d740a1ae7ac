package io.reprise.broker.model.documentation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.NullMarked;

/** The relative links and heading anchors of a Markdown file. Links to other sites are ignored. */
@NullMarked
public final class MarkdownPage {
    private final Path file;
    private final List<URI> links = new ArrayList<>();
    private final Set<String> anchors = new HashSet<>();

    public MarkdownPage(Path file) {
        this.file = file;
        try {
            Parser.builder().build().parse(Files.readString(file)).accept(new Collector());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    List<Path> linkedFiles() {
        return links.stream().map(this::target).toList();
    }

    /** Returns the links whose file or heading does not exist. */
    public List<String> brokenLinks() {
        return links.stream().filter(link -> !resolves(link)).map(URI::toString).toList();
    }

    private boolean resolves(URI link) {
        Path target = target(link);
        return Files.exists(target)
                && (link.getFragment() == null || new MarkdownPage(target).anchors.contains(link.getFragment()));
    }

    private Path target(URI link) {
        return link.getPath().isEmpty()
                ? file
                : file.resolveSibling(link.getPath()).normalize();
    }

    private final class Collector extends AbstractVisitor {
        @Override
        public void visit(Link link) {
            URI destination = URI.create(link.getDestination());
            if (!destination.isAbsolute()) {
                links.add(destination);
            }
        }

        /** Derives the anchor as GitHub does, including the suffix of a repeated heading. */
        @Override
        public void visit(Heading heading) {
            String text = TextContentRenderer.builder().build().render(heading).strip();
            String base =
                    text.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-');
            String anchor = base;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = base + "-" + repeat;
            }
            visitChildren(heading);
        }
    }
}
