package io.reprise.broker.engine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** Keeps a module's access to the server's internals in its package {@code server}, whose hooks are checked at start-up. */
public final class ServerAccessRule {
    private static final Pattern LOOKUP_BY_NAME = Pattern.compile(
            "java\\.lang\\.(Class\\.(forName|get(Declared)?(Method|Field|Constructor)s?)|ClassLoader\\.loadClass|invoke\\.MethodHandles\\$Lookup\\.find\\w+)\\(.*");

    private ServerAccessRule() {}

    /** @param others the simple names of the classes that reflect on something other than the server */
    public static ArchRule except(String... others) {
        return noClasses()
                .that()
                .resideOutsideOfPackage("io.reprise.broker.*.server")
                .and()
                .haveNameNotMatching(".*\\.(" + String.join("|", others) + ")(\\$.*)?")
                .should()
                .accessTargetWhere(describe(
                        "a class or member is looked up by reflection",
                        access -> LOOKUP_BY_NAME
                                .matcher(access.getTarget().getFullName())
                                .matches()))
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage("javax.management..", "com.arjuna..", "org.jboss..");
    }
}
