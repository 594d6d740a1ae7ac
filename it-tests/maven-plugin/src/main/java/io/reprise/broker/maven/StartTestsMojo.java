package io.reprise.broker.maven;

import java.util.List;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/**
 * Moves a module's Surefire executions to the background. It does so only if the build ends with the phase {@code verify} and includes
 * {@link AwaitTestsMojo}. A build therefore cannot succeed, install or deploy before its tests have passed. If it fails elsewhere first,
 * the tests are abandoned.
 */
@Mojo(
        name = "start-tests",
        defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
public final class StartTestsMojo extends AbstractMojo {
    private static final String PLUGIN = "io.reprise.broker:reprise-maven-plugin";
    private static final String SKIP_TESTS = "skipTests";

    private final MavenSession session;
    private final MavenProject project;
    private final LifecycleExecutor lifecycle;
    private final BuildPluginManager plugins;

    /** If false, the tests run in their usual phase. */
    @Parameter(property = "test.background", defaultValue = "true")
    private boolean background;

    @Parameter(property = SKIP_TESTS, defaultValue = "false")
    private boolean skipTests;

    @Inject
    StartTestsMojo(
            MavenSession session, MavenProject project, LifecycleExecutor lifecycle, BuildPluginManager plugins) {
        this.session = session;
        this.project = project;
        this.lifecycle = lifecycle;
        this.plugins = plugins;
    }

    @Override
    public void execute() throws MojoExecutionException {
        if (skipTests || !background || !endsWithVerify(session.getGoals()) || !isAwaited()) {
            return;
        }
        // Later goals change the project's class path, and must not affect the tests.
        MavenProject snapshot = project.clone();
        MavenSession copy = session.clone();
        copy.setCurrentProject(snapshot);
        List<MojoExecution> executions = surefireExecutions(copy);
        // The property that is set below must never skip these executions too, because the build would then pass
        // without tests.
        executions.forEach(
                execution -> execution.getConfiguration().getChild(SKIP_TESTS).setValue("false"));
        BackgroundTests.of(session).submit(project.getArtifactId(), () -> {
            // Since Maven 3.9, each thread has its own current project.
            copy.setCurrentProject(snapshot);
            for (MojoExecution execution : executions) {
                getLog().info("Unit tests of " + project.getArtifactId() + " (" + execution.getExecutionId() + ")");
                plugins.executeMojo(copy, execution);
            }
            return null;
        });
        project.getProperties().setProperty(SKIP_TESTS, "true");
        getLog().info("The unit tests run in the background, so Surefire skips them here");
    }

    static boolean endsWithVerify(List<String> goals) {
        return goals.equals(List.of("verify")) || goals.equals(List.of("clean", "verify"));
    }

    private boolean isAwaited() {
        return awaitsTests(project)
                || session.getProjectDependencyGraph().getDownstreamProjects(project, true).stream()
                        .anyMatch(StartTestsMojo::awaitsTests);
    }

    private static boolean awaitsTests(MavenProject module) {
        Plugin plugin = module.getPlugin(PLUGIN);
        return plugin != null
                && plugin.getExecutions().stream()
                        .anyMatch(execution -> execution.getGoals().contains(AwaitTestsMojo.GOAL));
    }

    private List<MojoExecution> surefireExecutions(MavenSession copy) throws MojoExecutionException {
        try {
            return lifecycle.calculateExecutionPlan(copy, "test").getMojoExecutions().stream()
                    .filter(execution -> execution.getArtifactId().equals("maven-surefire-plugin"))
                    .toList();
        } catch (Exception failure) {
            throw new MojoExecutionException("Cannot plan the unit tests of " + project.getArtifactId(), failure);
        }
    }
}
