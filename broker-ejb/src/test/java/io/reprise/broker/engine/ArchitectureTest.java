package io.reprise.broker.engine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.reprise.broker.model.spi.ThreadPools;
import jakarta.ejb.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Enforces the package structure of the engine and the model (see ARCHITECTURE.md). The core logic must not depend on
 * Jakarta APIs.
 */
@AnalyzeClasses(
        packages = {"io.reprise.broker.engine", "io.reprise.broker.model"},
        importOptions = {DoNotIncludeTests.class, ArchitectureTest.DoNotIncludeTestJars.class})
class ArchitectureTest {

    /** Excludes the model's tests. They reach this module as a jar, so only the jar's name identifies them as tests. */
    static final class DoNotIncludeTestJars implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }

    private static final String[] DELIVERY_PARTS = {
        "io.reprise.broker.engine.deliver.outage",
        "io.reprise.broker.engine.deliver.redo",
        "io.reprise.broker.engine.deliver.remote"
    };

    private static final String[] CORE = {
        "io.reprise.broker.engine.log..",
        "io.reprise.broker.engine.state..",
        "io.reprise.broker.engine.collection..",
        "io.reprise.broker.engine.room..",
        "io.reprise.broker.engine.routing..",
        "io.reprise.broker.engine.slot..",
        "io.reprise.broker.engine.redelivery..",
        "io.reprise.broker.engine.match..",
        "io.reprise.broker.engine.feature..",
        "io.reprise.broker.engine.endpoint..",
        "io.reprise.broker.engine.selector..",
        "io.reprise.broker.engine.deliver..",
        "io.reprise.broker.engine.replay..",
        "io.reprise.broker.engine.erasure..",
        "io.reprise.broker.engine.live..",
        "io.reprise.broker.engine.commit..",
        "io.reprise.broker.engine.change..",
        "io.reprise.broker.engine.maintenance..",
        "io.reprise.broker.engine.vpn..",
        "io.reprise.broker.engine.metrics.."
    };

    @ArchTest
    static final ArchRule modelDependsOnlyOnJavaAndPersistenceAnnotations = classes()
            .that()
            .resideInAPackage("io.reprise.broker.model..")
            .and()
            .resideOutsideOfPackage("io.reprise.broker.model.json..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.transaction.xa..",
                    "org.jspecify..",
                    "jakarta.persistence..",
                    "org.jboss.dmr..",
                    "io.reprise.broker.model..");

    /** An application that uses only the model does not have that library. */
    @ArchTest
    static final ArchRule onlyDefinitionExpressionsUsesWildFlysResolver = noClasses()
            .that()
            .doNotHaveSimpleName("DefinitionExpressions")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("ServerExpressions");

    @ArchTest
    static final ArchTests sharedRules = ArchTests.in(SharedRules.class);

    @ArchTest
    static final ArchRule theSpiNeitherDeclaresNorInheritsDefaultMethods = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.model.spi..")
            .and()
            .areInterfaces()
            .should(be(describe(
                    "an interface with a default method",
                    type -> Stream.of(type.reflect().getMethods())
                            .anyMatch(method -> method.isDefault() && !method.isBridge()))));

    @ArchTest
    static final ArchRule theRestOfTheModelDoesNotSeeTheSpi = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.model..")
            .and()
            .resideOutsideOfPackage("io.reprise.broker.model.spi..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.reprise.broker.model.spi..");

    @ArchTest
    static final ArchRule jsonPackageDependsOnlyOnJsonApiMessagesAndErrors = classes()
            .that()
            .resideInAPackage("io.reprise.broker.model.json..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "jakarta.json..",
                    "io.reprise.broker.model.json..",
                    "io.reprise.broker.model.message..",
                    "io.reprise.broker.model.topic..",
                    "io.reprise.broker.model.error..");

    @ArchTest
    static final ArchRule onlyEntitiesAndJsonUseJakartaInTheModel = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.model..")
            .and()
            .resideOutsideOfPackages("io.reprise.broker.model.store..", "io.reprise.broker.model.json..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("jakarta..");

    @ArchTest
    static final ArchRule coreLogicDoesNotUseJakarta = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .and()
            .areNotAnnotatedWith(Singleton.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("jakarta..");

    @ArchTest
    static final ArchRule onlyTheStoreAccessesTheDatabase = noClasses()
            .that()
            .resideOutsideOfPackages("io.reprise.broker.engine.store..", "io.reprise.broker.model.store..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.sql..",
                    "org.hibernate..",
                    "jakarta.persistence..",
                    "org.flywaydb..",
                    "org.mariadb..",
                    "com.zaxxer..");

    @ArchTest
    static final ArchRule onlyTheSelectorPackageMayUseActiveMq = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.engine.selector..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.activemq..");

    @ArchTest
    static final ArchRule onlySessionBeansUseContainerApis = noClasses()
            .that()
            .resideOutsideOfPackage("io.reprise.broker.engine.lifecycle..")
            .and()
            .areNotAnnotatedWith(Singleton.class)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jakarta.ejb..", "jakarta.annotation..", "jakarta.enterprise..", "jakarta.inject..");

    @ArchTest
    static final ArchRule engineDoesNotDependOnAdapterOrWeb = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.reprise.broker.ra..",
                    "io.reprise.broker.web..",
                    "io.reprise.broker.it..",
                    "jakarta.jms..",
                    "jakarta.resource..",
                    "jakarta.ws.rs..",
                    "jakarta.servlet..");

    @ArchTest
    static void thePictureOfTheLayersIsCompleteAndTrue(JavaClasses all) throws IOException {
        List<String> pictured = new ArrayList<>();
        Matcher layers =
                Pattern.compile("Layer\\[.*<br>(.*)\"]").matcher(Files.readString(Path.of("../ARCHITECTURE.md")));
        while (layers.find()) {
            String[] layer = layers.group(1)
                    .replaceAll("\\w+", "io.reprise.broker.engine.$0..")
                    .split(", ", -1);
            noClasses()
                    .that()
                    .resideInAnyPackage(layer)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(pictured.toArray(String[]::new))
                    .check(all);
            pictured.addAll(List.of(layer));
        }
        classes()
                .that()
                .resideInAPackage("io.reprise.broker.engine.*..")
                .should()
                .resideInAnyPackage(pictured.toArray(String[]::new))
                .because("ARCHITECTURE.md gives each package a layer")
                .check(all);
    }

    @ArchTest
    static final ArchRule engineLayersAreRespected = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("log")
            .definedBy("io.reprise.broker.engine.log..")
            .layer("store")
            .definedBy("io.reprise.broker.engine.store..")
            .layer("state")
            .definedBy("io.reprise.broker.engine.state..")
            .layer("deliver")
            .definedBy("io.reprise.broker.engine.deliver..")
            .layer("live")
            .definedBy("io.reprise.broker.engine.live..")
            .layer("commit")
            .definedBy("io.reprise.broker.engine.commit..")
            .layer("maintenance")
            .definedBy("io.reprise.broker.engine.maintenance..")
            .layer("vpn")
            .definedBy("io.reprise.broker.engine.vpn..")
            .layer("lifecycle")
            .definedBy("io.reprise.broker.engine.lifecycle..")
            .whereLayer("lifecycle")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("vpn")
            .mayOnlyBeAccessedByLayers("lifecycle")
            .whereLayer("maintenance")
            .mayOnlyBeAccessedByLayers("vpn")
            .whereLayer("commit")
            .mayOnlyBeAccessedByLayers("maintenance", "vpn")
            .whereLayer("deliver")
            .mayOnlyBeAccessedByLayers("live", "commit", "maintenance", "vpn")
            .whereLayer("live")
            .mayOnlyBeAccessedByLayers("commit", "maintenance", "vpn")
            .whereLayer("state")
            .mayOnlyBeAccessedByLayers("deliver", "live", "commit", "maintenance", "vpn");

    @ArchTest
    static final ArchRule theEnginesPackagesHaveNoCycles =
            slices().matching("io.reprise.broker.engine.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule theDeliveryPackagesHaveNoCycles = slices().matching("io.reprise.broker.engine.(**)")
            .that(describe("deliver messages", slice -> slice.getNamePart(1).startsWith("deliver")))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule theDeliveryCoreDoesNotKnowItsParts = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.engine.deliver..")
            .and()
            .resideOutsideOfPackages(DELIVERY_PARTS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(DELIVERY_PARTS);

    @ArchTest
    static final ArchRule theDeliveryPartsDoNotKnowEachOther = slices().matching(
                    "io.reprise.broker.engine.deliver.(outage|redo|remote)..")
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule theIndexDoesNotKnowTheRestOfTheState = noClasses()
            .that()
            .resideInAPackage("io.reprise.broker.engine.state.index")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.reprise.broker.engine.state");

    @ArchTest
    static final ArchRule theReplayPackagesHaveNoCycles = slices().matching("io.reprise.broker.engine.(**)")
            .that(describe("replay messages", slice -> slice.getNamePart(1).startsWith("replay")))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule theModelsPackagesHaveNoCycles =
            slices().matching("io.reprise.broker.model.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyThreadPoolsCreatesThreads = noClasses()
            .that()
            .doNotBelongToAnyOf(ThreadPools.class)
            .should()
            .callConstructorWhere(JavaCall.Predicates.target(
                    com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner(
                            com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo(Thread.class))))
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Executors.class, ThreadPoolExecutor.class, Timer.class);

    @ArchTest
    static final ArchRule systemClockIsNotReadDirectly = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Date.class);

    @ArchTest
    static final ArchRule nothingIsPrinted = NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS;

    @ArchTest
    static final ArchRule logsGoThroughTheSystemLogger = NO_CLASSES_SHOULD_USE_JAVA_UTIL_LOGGING;

    @ArchTest
    static final ArchRule logsAreEscaped = noClasses()
            .that()
            .doNotHaveSimpleName("SafeLogger")
            .should()
            .callMethod(System.class, "getLogger", String.class);

    @ArchTest
    static final ArchRule noPackageHasAGenericName =
            noClasses().should().resideInAnyPackage("..util..", "..common..", "..dto..", "..impl..", "..helper..");

    @ArchTest
    static final ArchRule noClassHasAGenericSuffix =
            noClasses().should().haveNameMatching(".*(Manager|Impl|Util|Utils|Helper)");

    /** The exceptions reflect on the broker's own types. */
    @ArchTest
    static final ArchRule serverInternalsHaveOneHome = ServerAccessRule.except(
            "CheckpointTable", "DerivedCodecs", "Feature", "ForwardedMethods", "FormatLevel", "RecordMember");
}
