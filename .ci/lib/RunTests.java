/* SPDX-License-Identifier: Apache-2.0 */
import java.io.PrintWriter;
import java.util.List;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the JUnit classes in the arguments, for {@code .ci/release/manual}. It fails unless each has a test, and all tests run and pass.
 * The property {@code leftOut} lists the methods that do not run, as {@code CLASS#METHOD}, separated by spaces.
 */
public final class RunTests {
    public static void main(String[] classes) {
        PrintWriter out = new PrintWriter(System.out, true); // Some tests replace System.out.
        List<String> leftOut = List.of(System.getProperty("leftOut", "").split(" "));
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource method
                && leftOut.contains(method.getJavaClass().getSimpleName() + "#" + method.getMethodName())));
        boolean hasPassed = classes.length > 0;
        for (String name : classes) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(name)).filters(filter);
            LauncherFactory.create().execute(request.build(), listener);
            TestExecutionSummary summary = listener.getSummary();
            long found = summary.getTestsFoundCount();
            long passed = summary.getTestsSucceededCount();
            boolean isComplete = found > 0
                    && passed == found
                    && summary.getContainersSucceededCount() == summary.getContainersFoundCount();
            summary.printFailuresTo(out, 30);
            out.printf(
                    "%s: %d of %d tests passed in %d s: %s%n",
                    isComplete ? "ok" : "FAILED", passed, found, (summary.getTimeFinished() - summary.getTimeStarted()) / 1_000, name);
            hasPassed &= isComplete;
        }
        System.exit(hasPassed ? 0 : 1);
    }
}
