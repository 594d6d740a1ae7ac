package io.reprise.broker.engine;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The rules that the engine, the adapter and the web module all apply. */
public final class SharedRules {

    /** The JDK's timer thread for {@code CompletableFuture} never ends, and would keep the deployment's class loader alive. */
    @ArchTest
    static final ArchRule theDelayThreadOfTheJdkIsNotStarted = noClasses()
            .should()
            .accessTargetWhere(describe(
                    "it is a timer of CompletableFuture",
                    access -> access.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                            && Set.of("delayedExecutor", "orTimeout", "completeOnTimeout")
                                    .contains(access.getName())));

    /** An unused member is deleted, with a step in the changelog. */
    @ArchTest
    static final ArchRule nothingIsDeprecated = noMembers().should().beAnnotatedWith(Deprecated.class);

    private SharedRules() {}
}
