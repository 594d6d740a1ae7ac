package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Compiles the whole classes that pages show. The classes of a page share a package, such as {@code replay_md}. */
public final class PageClasses {

    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public )?class (\\w+)");
    private static final String EXAMPLE_PROJECT = "examples/arquillian/src/main/java";

    /** The imports that the pages leave out. */
    private static final String IMPORTS = """
            import static org.junit.jupiter.api.Assertions.*;
            import com.example.billing.*;
            import com.example.shop.*;
            import io.reprise.broker.it.junit.*;
            import io.reprise.broker.model.endpoint.*;
            import io.reprise.broker.model.replay.*;
            import io.reprise.broker.model.vpn.*;
            import jakarta.annotation.*;
            import jakarta.ejb.*;
            import jakarta.inject.Inject;
            import jakarta.jms.*;
            import jakarta.persistence.*;
            import java.io.*;
            import java.nio.charset.StandardCharsets;
            import java.nio.file.*;
            import java.sql.*;
            import java.sql.Connection;
            import java.time.*;
            import java.util.List;
            import java.util.Map;
            import java.util.concurrent.ConcurrentHashMap;
            import javax.sql.DataSource;
            import org.jboss.arquillian.container.test.api.*;
            import org.jboss.shrinkwrap.api.ShrinkWrap;
            import org.jboss.shrinkwrap.api.asset.EmptyAsset;
            import org.jboss.shrinkwrap.api.spec.WebArchive;
            import org.junit.jupiter.api.Test;
            """;

    private PageClasses() {}

    /** Asserts that the pages compile, and leaves their sources and classes in the folder. */
    public static void compile(List<String> pages, Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-sourcepath", EXAMPLE_PROJECT, "-d", folder.toString()));
        for (String page : pages) {
            arguments.addAll(saveClasses(page, folder));
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }

    private static List<String> saveClasses(String page, Path folder) throws IOException {
        String pagePackage = page.replaceAll("\\W", "_");
        List<String> files = new ArrayList<>();
        for (String code : ManualPage.named(page).code("java")) {
            Matcher name = CLASS.matcher(code);
            if (name.find()) {
                Path file = Files.createDirectories(folder.resolve(pagePackage)).resolve(name.group(1) + ".java");
                Files.writeString(
                        file, code.startsWith("package ") ? code : "package " + pagePackage + ";\n" + IMPORTS + code);
                files.add(file.toString());
            }
        }
        return files;
    }
}
