/* SPDX-License-Identifier: Apache-2.0 */
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the JUnit classes in the arguments, for {@code .ci/release/manual}. It fails unless each has a test, and all tests run and pass.
 * The property {@code leftOut} lists the exceptions as {@code CLASS#METHOD}, separated by spaces. Each of those must fail, so that
 * none stays listed without need.
 */
public final class RunTests {
    public static void main(String[] classes) {
        PrintWriter out = new PrintWriter(System.out, true); // Some tests replace System.out.
        List<String> leftOut = List.of(System.getProperty("leftOut", "").split(" "));
        boolean hasPassed = classes.length > 0;
        for (String name : classes) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(name)).build(), listener);
            TestExecutionSummary summary = listener.getSummary();
            long found = summary.getTestsFoundCount();
            long passed = summary.getTestsSucceededCount();
            String prefix = name.substring(name.lastIndexOf('.') + 1) + "#";
            Set<String> expected = leftOut.stream().filter(test -> test.startsWith(prefix)).collect(Collectors.toSet());
            Set<String> failed = summary.getFailures().stream()
                    .map(failure -> failure.getTestIdentifier().getSource().orElse(null))
                    .map(source -> prefix + (source instanceof MethodSource method ? method.getMethodName() : ""))
                    .collect(Collectors.toSet());
            boolean isComplete = found > 0
                    && failed.equals(expected)
                    && passed + summary.getTestsFailedCount() == found
                    && summary.getContainersSucceededCount() == summary.getContainersFoundCount();
            if (!isComplete) {
                summary.printFailuresTo(out, 30);
                out.println("expected to fail: " + expected + "; failed: " + failed);
            }
            out.printf(
                    "%s: %d of %d tests passed in %d s: %s%n",
                    isComplete ? "ok" : "FAILED", passed, found, (summary.getTimeFinished() - summary.getTimeStarted()) / 1_000, name);
            hasPassed &= isComplete;
        }
        System.exit(hasPassed ? 0 : 1);
    }
}
