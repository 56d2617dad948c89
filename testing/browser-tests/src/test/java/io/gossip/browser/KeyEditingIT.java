/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Tests that values can be read in full, and that editing and deleting change only what the user meant to change. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyEditingIT {
    private static final String EDIT = "[aria-label='Edit note']";
    private static final String DELETE = "[aria-label='Delete note']";

    /** A script that holds back the page's writes, as a frozen member does, until the test decides what becomes of each. */
    private static final String HOLD_WRITES = """
            const send = window.fetch;
            window.writes = [];
            window.fetch = (url, init) => !init.method ? send(url, init) : new Promise((respond, fail) =>
              writes.push({ respond, fail, apply: () => send(url, { ...init, signal: null }) }));
            """;

    private final Browser browser = Browser.open();
    private final DashboardCluster cluster = DashboardCluster.of("own", "other");
    private final GossipService own = cluster.member(0).service();

    @BeforeEach
    void resize() {
        browser.resize(1_280, 1_000);
    }

    @AfterAll
    void stop() {
        browser.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"one\ntwo\n", "one\r\ntwo", "one\rtwo\r\nthree\n"})
    void savingAnUnchangedValueKeepsItsLineBreaks(String value) {
        openWith(value);

        browser.click(EDIT);
        browser.press(Keys.ENTER);

        browser.awaitText("#key-outcome", "Set note");
        assertThat(stored()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void anAddedLineGetsTheLineBreakOfTheOthers(String lineBreak) {
        openWith("one" + lineBreak + "two");

        browser.click(EDIT);
        browser.find("#new-value").sendKeys(Keys.chord(Keys.SHIFT, Keys.ENTER), "three");
        browser.screenshot("editing");
        browser.press(Keys.ENTER);

        browser.awaitText("#key-outcome", "Set note");
        assertThat(stored()).isEqualTo(String.join(lineBreak, "one", "two", "three"));
    }

    @Test
    void anEditKeepsEachLineBreakThatItDoesNotTouch() {
        openWith("a\r\nb\nc\rd");

        browser.click(EDIT);
        browser.find("#new-value").sendKeys("!", Keys.chord(Keys.CONTROL, Keys.HOME), "?", Keys.ENTER);

        browser.awaitText("#key-outcome", "Set note");
        assertThat(stored()).isEqualTo("?a\r\nb\nc\rd!");
    }

    @Test
    void anEditKeepsTheLineBreaksInTheNameOfAKey() {
        String key = "a\nb\r\nc";
        await(own.set(key, "old"));
        open();
        browser.awaitText("#key-view", visible(key));

        browser.click("[aria-label^='Edit a']");
        assertThat(browser.find("#new-key").getDomProperty("value")).isEqualTo(visible(key));
        browser.type("#new-value", "new" + Keys.ENTER);

        browser.awaitText("#key-outcome", "Set " + visible(key));
        assertThat(await(own.get(key)).value()).isEqualTo("new");
        assertThat(await(own.keys("a"))).hasSize(1);
        await(own.delete(key));
    }

    @Test
    void aDoubleClickOnSetWritesOnce() {
        editWithHeldWrites("twice");

        browser.doubleClick("#key-form [type=submit]");
        browser.press(Keys.ENTER); // the button has the focus

        assertThat(browser.run("return writes.length")).isEqualTo(1L);
        browser.execute("writes[0].apply().then(writes[0].respond)");
        browser.awaitText("#key-outcome", "Set note");
        assertThat(stored()).isEqualTo("twice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail(new DOMException('', 'TimeoutError'))", "respond(new Response('', {status: 504}))"})
    void aWriteThatTimesOutHasAnUnknownOutcomeAndIsNotAppliedTwice(String timeout) {
        editWithHeldWrites("late");
        browser.press(Keys.ENTER);

        browser.execute("writes[0]." + timeout);

        browser.awaitText("#key-outcome", "The outcome is unknown");
        browser.execute("writes[0].apply()");
        browser.awaitText("#key-view td.c-value[title=late]", "late");

        browser.press(Keys.ENTER);
        browser.execute("writes[1].apply().then(writes[1].respond)");

        browser.awaitText("#key-outcome", "perhaps because your earlier attempt was applied");
        assertThat(stored()).isEqualTo("late");
    }

    @Test
    void anotherClientsWriteOfTheSameValueIsNotReportedAsThisOne() {
        openWith("5");
        browser.click(EDIT);
        await(own.set("note", "6"));
        browser.awaitText("#key-view td.c-value[title='6']", "6");

        browser.type("#new-value", "6" + Keys.ENTER);

        browser.awaitText("#key-outcome", "the key has changed since you clicked Edit");
    }

    @Test
    void deleteSparesAValueThatChangedWhileItsDialogWasOpen() {
        openWith("obsolete");
        browser.click(DELETE);
        await(own.set("note", "needed"));
        browser.awaitText("#key-view", "needed");

        browser.click("#delete-confirm");

        browser.awaitText("#key-outcome", "the key has changed since you clicked Delete");
        assertThat(stored()).isEqualTo("needed");

        browser.click(DELETE);
        browser.click("#delete-confirm");

        browser.awaitText("#key-outcome", "Deleted note");
        assertThat(await(own.keys("note"))).isEmpty();
    }

    @Test
    void anEditDoesNotOverwriteAChangeMadeMeanwhile() {
        openWith("first");
        browser.click(EDIT);
        await(own.set("note", "meanwhile"));
        browser.awaitText("#key-view", "meanwhile");

        browser.type("#new-value", "mine" + Keys.ENTER);

        browser.awaitText("#key-outcome", "the key has changed since you clicked Edit");
        assertThat(stored()).isEqualTo("meanwhile");
        assertThat(browser.find("#new-value").getDomProperty("value")).isEqualTo("mine");

        browser.click(EDIT);
        browser.type("#new-value", "mine" + Keys.ENTER);

        browser.awaitText("#key-outcome", "Set note");
        assertThat(stored()).isEqualTo("mine");
    }

    @Test
    void anEditedValueCanBeSavedUnderAnotherKey() {
        openWith("original");
        browser.click(EDIT);

        browser.type("#new-key", "copy" + Keys.ENTER);

        browser.awaitText("#key-outcome", "Set copy");
        assertThat(await(own.get("copy")).value()).isEqualTo("original");
    }

    @Test
    void aDoubleClickOnlyAsksWhetherToDelete() {
        openWith("precious");

        browser.doubleClick(DELETE);

        assertThat(browser.find("#delete-dialog").isDisplayed()).isTrue();
        assertThat(browser.text("#delete-key")).isEqualTo("note");
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("delete-cancel");
        // Depending on the layout, the second click lands on the dialog's button.
        browser.execute("document.querySelector('#delete-confirm')"
                + ".dispatchEvent(new MouseEvent('click', {detail: 2, bubbles: true, cancelable: true}))");
        assertThat(browser.find("#delete-dialog").isDisplayed()).isTrue();
        assertThat(browser.accessibilityViolations()).isEmpty();

        browser.press(Keys.ENTER);

        assertThat(browser.find("#delete-dialog").isDisplayed()).isFalse();
        browser.type("#new-key", "later" + Keys.ENTER);
        browser.awaitText("#key-outcome", "Set later");
        assertThat(stored()).isEqualTo("precious");
    }

    @Test
    void anotherMembersLongValueOpensByTouchAndByKeyboard() {
        String value = "<img src=x onerror=alert(1)>\n" + "0123456789".repeat(300) + "\nthe end";
        String button = "td.c-value[title^='<img'] button";
        await(cluster.member(1).service().set("long", value));
        browser.resize(390, 800);
        open();
        browser.click("#member-view button[value=other]");

        browser.click(button);

        assertThat(browser.find("#text-body").isDisplayed()).isTrue();
        assertThat(browser.text("#text-body")).isEqualTo(value);
        assertThat(browser.run("const body = document.querySelector('#text-body');"
                        + "return body.children.length === 0 && body.scrollWidth <= body.clientWidth"))
                .as("it is text, and wraps")
                .isEqualTo(true);
        assertThat(browser.accessibilityViolations()).isEmpty();
        browser.screenshot("long-value");

        browser.press(Keys.ESCAPE);
        assertThat(browser.find("#text-body").isDisplayed()).isFalse();
        browser.press(Keys.ENTER); // the focus is back on the value
        assertThat(browser.find("#text-body").isDisplayed()).isTrue();
    }

    private void editWithHeldWrites(String value) {
        openWith("before");
        browser.execute(HOLD_WRITES);
        browser.click(EDIT);
        browser.type("#new-value", value);
    }

    private static String visible(String name) {
        return name.replace("\n", "\\u000a").replace("\r", "\\u000d");
    }

    private void openWith(String value) {
        await(own.set("note", value));
        open();
    }

    /** Waits for the sections above the keys, which move the buttons when they appear. */
    private void open() {
        browser.openDashboard(cluster.member(0).httpPort());
        browser.awaitText("#verdict", "no problems");
        browser.awaitText("#services-tally", "2 services");
        browser.awaitText("#member-view", "other");
    }

    private String stored() {
        return await(own.get("note")).value();
    }
}
