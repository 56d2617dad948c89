/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.testkit.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.http.ClientConfig;

/**
 * The system's headless Chromium; nothing is downloaded. {@code -Dgossip.chromium} and {@code -Dgossip.chromedriver}
 * override the Debian paths.
 */
final class Browser implements AutoCloseable {
    private static final String BINARY = System.getProperty("gossip.chromium", "/usr/bin/chromium");
    private static final String DRIVER = System.getProperty("gossip.chromedriver", "/usr/bin/chromedriver");
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");

    /** axe takes about 30 s of CPU time for the API page, and a busy machine may give the browser a tenth of a core. */
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(10);

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    static Browser open(String... arguments) {
        if (!Files.isExecutable(Path.of(BINARY)) || !Files.isExecutable(Path.of(DRIVER))) {
            throw new IllegalStateException("no browser at " + BINARY + " with a driver at " + DRIVER
                    + ": install chromium and chromium-driver, or set -Dgossip.chromium and -Dgossip.chromedriver");
        }
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions()
                .setBinary(BINARY)
                .addArguments("--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu")
                .addArguments("--hide-scrollbars", "--no-first-run", "--disable-background-networking")
                .addArguments("--window-size=1440,1180")
                .addArguments(arguments);
        options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
        options.setScriptTimeout(SCRIPT_TIMEOUT);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Path.of(DRIVER).toFile())
                .withSilent(true)
                .build();
        // The driver's HTTP client must wait longer than a script, whose timeout names the cause.
        ClientConfig client = ClientConfig.defaultConfig().readTimeout(SCRIPT_TIMEOUT.multipliedBy(2));
        return new Browser(new ChromeDriver(service, options, client));
    }

    /** Opens the dashboard and waits until it is connected. */
    void openDashboard(int port) {
        openPage(port);
        awaitText("#connection-text", "Connected");
    }

    /** Opens the dashboard without waiting for data, because the node may deny access. */
    void openPage(int port) {
        go("http://127.0.0.1:" + port + "/dashboard");
    }

    /** Opens a URL. */
    void go(String url) {
        driver.get(url);
    }

    /** Goes back one step in the history. */
    void back() {
        driver.navigate().back();
    }

    void prefer(String colorScheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme))));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    WebElement find(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    String text(String selector) {
        return Objects.requireNonNullElse(
                (String) run("return document.querySelector(arguments[0])?.textContent ?? ''", selector), "");
    }

    /** Clicks an element, and retries if it was redrawn. */
    void click(String selector) {
        await("a click on " + selector, () -> {
            List<WebElement> found = driver.findElements(By.cssSelector(selector));
            try {
                found.get(0).click();
                return true;
            } catch (StaleElementReferenceException | IndexOutOfBoundsException redrawn) {
                return false;
            }
        });
    }

    void doubleClick(String selector) {
        await(selector, () -> !driver.findElements(By.cssSelector(selector)).isEmpty());
        execute("document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", selector);
        new Actions(driver).doubleClick(find(selector)).perform();
    }

    /** Presses a key in the element that has the focus. */
    void press(Keys key) {
        new Actions(driver).sendKeys(key).perform();
    }

    void type(String selector, String text) {
        WebElement field = find(selector);
        field.clear();
        field.sendKeys(text);
    }

    void execute(String script, Object... arguments) {
        driver.executeScript(script, arguments);
    }

    Object run(String script, Object... arguments) {
        return Objects.requireNonNull(driver.executeScript(script, arguments), script);
    }

    Object runAsync(String script, Object... arguments) {
        return Objects.requireNonNull(driver.executeAsyncScript(script, arguments), script);
    }

    void awaitText(String selector, String expected) {
        await(
                selector + " shows '" + expected + "'",
                selector,
                () -> text(selector).contains(expected));
    }

    void awaitNoText(String selector, String unexpected) {
        await(
                selector + " no longer shows '" + unexpected + "'",
                selector,
                () -> !text(selector).contains(unexpected));
    }

    void await(String what, Supplier<Boolean> condition) {
        await(what, "body", condition);
    }

    /** A failure quotes the element in one line, because the summary of a CI run has only the first lines of a message. */
    void await(String what, String selector, Supplier<Boolean> condition) {
        Waiting.until(condition::get, () -> {
            screenshot("failure");
            return what + "; found: " + text(selector).replaceAll("\\s+", " ");
        });
    }

    /** Saves a screenshot as {@code target/screenshots/NAME.png}. */
    void screenshot(String name) {
        try {
            Files.createDirectories(SCREENSHOTS);
            Files.write(SCREENSHOTS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts measuring the CPU time of the page's thread, which does not depend on other load. */
    void startCpuTimer() {
        driver.executeCdpCommand("Performance.setTimeDomain", Map.of("timeDomain", "threadTicks"));
        driver.executeCdpCommand("Performance.enable", Map.of());
    }

    /** {@return the CPU time of the page's thread since the page was opened, in seconds} */
    double cpuSeconds() {
        Map<String, Object> response = driver.executeCdpCommand("Performance.getMetrics", Map.of());
        return ((List<?>) Objects.requireNonNull(response.get("metrics")))
                .stream()
                        .map(metric -> (Map<?, ?>) metric)
                        .filter(metric -> "TaskDuration".equals(metric.get("name")))
                        .mapToDouble(metric -> ((Number) Objects.requireNonNull(metric.get("value"))).doubleValue())
                        .sum();
    }

    /** Closes the page and discards its console errors, so that they do not affect the next test. */
    void reset() {
        driver.get("about:blank");
        driver.manage().logs().get(LogType.BROWSER);
    }

    /** Returns the console errors, such as exceptions, missing files and content security policy violations. */
    List<String> consoleErrors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
                .map(entry -> entry.getMessage())
                .filter(message -> !message.contains("/api/v1/diff?")) // a member may be briefly unreachable
                .filter(message -> !message.matches(".*/api/v1/offers .* 503 .*")) // before a complete view
                .toList();
    }

    /** {@return the accessibility violations that axe finds, one per element of the list} */
    @SuppressWarnings("unchecked")
    List<String> accessibilityViolations() {
        execute(axe());
        return (List<String>) runAsync("const done = arguments[arguments.length - 1];"
                + "axe.run(document, {resultTypes: ['violations']}).then("
                + "  result => done(result.violations.map(v => v.id + ': ' + v.help + ' '"
                + "    + v.nodes.map(n => n.html.slice(0, 160) + ' ' + n.failureSummary).join(' | '))),"
                + "  failure => done([String(failure)]));");
    }

    private static String axe() {
        try (InputStream in = Browser.class.getResourceAsStream("/axe.min.js")) {
            return new String(Objects.requireNonNull(in, "axe.min.js").readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
