package io.reprise.broker.it.portable.comparison;

import io.reprise.broker.it.portable.app.ScenarioServlet;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;
import java.util.List;

/** Runs all scenarios, and prints one line for each. */
@JMSDestinationDefinition(
        name = "java:/comparison/work",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "comparison.work")
@JMSDestinationDefinition(
        name = "java:/comparison/requests",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "comparison.requests")
@JMSDestinationDefinition(
        name = "java:/comparison/replies",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "comparison.replies")
@JMSDestinationDefinition(
        name = "java:/comparison/news",
        interfaceName = "jakarta.jms.Topic",
        destinationName = "comparison.news")
@WebServlet("/observe")
public class ComparisonServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void run(String text, PrintWriter out) {
        for (Scenarios group : List.of(
                new PropertyScenarios(),
                new BodyScenarios(),
                new SelectorScenarios(),
                new SessionScenarios(),
                new ReplyScenarios(),
                new SizeScenarios(),
                new SpringScenarios(),
                new CamelScenarios(),
                new FactoryScenarios(),
                new UserScenarios())) {
            group.printTo(out);
        }
    }
}
