package io.reprise.broker.maven;

import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;

/** Waits for the tests that {@link StartTestsMojo} started, and fails the build if any of them failed. */
@Mojo(name = AwaitTestsMojo.GOAL, defaultPhase = LifecyclePhase.POST_INTEGRATION_TEST, threadSafe = true)
public final class AwaitTestsMojo extends AbstractMojo {
    static final String GOAL = "await-tests";

    private final MavenSession session;

    @Inject
    AwaitTestsMojo(MavenSession session) {
        this.session = session;
    }

    @Override
    public void execute() throws MojoFailureException, MojoExecutionException {
        try {
            BackgroundTests.of(session).await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("Interrupted while waiting for the unit tests", interrupted);
        }
    }
}
