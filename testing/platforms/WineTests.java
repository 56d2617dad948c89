/* SPDX-License-Identifier: Apache-2.0 */

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs tests of the module in the working directory for {@code testing/platforms/windows}, so that Maven need not run under Wine. The arguments
 * are the file that lists what Wine prevents, and simple class names. Without names, it selects what {@code mvn verify} does.
 */
public final class WineTests implements PostDiscoveryFilter, TestExecutionListener {
    private final PrintWriter out = new PrintWriter(System.out, true);
    private final List<String> prevented;
    private final List<String> classes;

    private WineTests(List<String> prevented, List<String> classes) {
        this.prevented = prevented;
        this.classes = classes;
    }

    public static void main(String[] args) throws IOException {
        var tests = new WineTests(Files.readAllLines(Path.of(args[0])), List.of(args).subList(1, args.length));
        System.exit(tests.pass() ? 0 : 1);
    }

    private boolean pass() {
        String names = classes.isEmpty() ? "\\w+(Test|IT)" : String.join("|", classes);
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of("target", "test-classes"))))
                .filters(ClassNameFilter.includeClassNamePatterns(".*\\.(" + names + ")"), this);
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener, this);
        var summary = listener.getSummary();
        summary.printFailuresTo(out, 20);
        out.printf(
                "--- %d passed, %d failed, %d skipped%n",
                summary.getTestsSucceededCount(),
                summary.getTotalFailureCount(),
                summary.getTestsSkippedCount() + summary.getTestsAbortedCount());
        return summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return FilterResult.includedIf(true);
        }
        String topLevelClass = method.getClassName().replaceAll(".*\\.|\\$.*", "");
        String name = topLevelClass + "#" + method.getMethodName();
        if (prevented.contains(name)) {
            out.println("--- prevented by Wine: " + name);
            return FilterResult.includedIf(false);
        }
        Set<TestTag> tags = test.getTags();
        boolean isFast = !tags.contains(TestTag.create("slow"))
                && !tags.contains(TestTag.create("simulation"))
                && (!topLevelClass.endsWith("IT") || tags.contains(TestTag.create("smoke")));
        return FilterResult.includedIf(isFast || !classes.isEmpty());
    }

    /** Logs the progress, because a run that hangs prints no summary. */
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            out.println("--- failed: " + test.getUniqueId());
        } else if (test.getSource().orElse(null) instanceof ClassSource) {
            out.println("finished " + test.getDisplayName());
        }
    }
}
