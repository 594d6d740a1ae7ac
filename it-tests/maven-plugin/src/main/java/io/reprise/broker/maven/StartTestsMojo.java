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
 * Moves a module's Surefire executions to the background. It does so only if the build ends with the phase {@code verify} and will
 * reach {@link AwaitTestsMojo}. No result is therefore lost, and nothing is installed or deployed before its tests have passed.
 */
@Mojo(
        name = "start-tests",
        defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
public final class StartTestsMojo extends AbstractMojo {
    private static final String PLUGIN = "io.reprise.broker:reprise-maven-plugin";

    private final MavenSession session;
    private final MavenProject project;
    private final LifecycleExecutor lifecycle;
    private final BuildPluginManager plugins;

    /** If false, the tests run in their usual phase. */
    @Parameter(property = "test.background", defaultValue = "true")
    private boolean background;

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
        if (!background || !endsWithVerify(session.getGoals()) || !isAwaited()) {
            return;
        }
        // Later goals change the project's class path, and must not affect the tests.
        MavenSession copy = session.clone();
        copy.setCurrentProject(project.clone());
        List<MojoExecution> executions = surefireExecutions(copy);
        BackgroundTests.of(session).submit(project.getArtifactId(), () -> {
            for (MojoExecution execution : executions) {
                getLog().info("Unit tests of " + project.getArtifactId() + " (" + execution.getExecutionId() + ")");
                plugins.executeMojo(copy, execution);
            }
            return null;
        });
        project.getProperties().setProperty("skipTests", "true");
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
