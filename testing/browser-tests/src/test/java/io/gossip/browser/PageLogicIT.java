/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's DOM-independent modules in the browser. */
class PageLogicIT {
    private static Browser browser;
    private static DashboardCluster cluster;

    @BeforeAll
    static void start() {
        cluster = DashboardCluster.of("alone");
        browser = Browser.open();
        browser.openDashboard(cluster.member(0).httpPort());
    }

    @AfterAll
    static void stop() {
        browser.close();
        cluster.close();
    }

    @Test
    void parsesEventsAcrossChunkBoundaries() {
        Object events = call(
                "event-stream.js",
                "const parser = new m.EventParser(); const text = ': hi\\r\\n\\r\\nid: 7-1\\r\\nevent: keys\\r\\ndata: {\"a\":'"
                        + " + '1}\\r\\n\\r\\ndata:x\\ndata: y\\n\\n'; const found = [];"
                        + "for (const letter of text) found.push(...parser.push(letter));"
                        + "const whole = new m.EventParser().push(text);"
                        + "return [JSON.stringify(found), JSON.stringify(whole), parser.lastId];");

        String expected = "[{\"type\":\"keys\",\"data\":\"{\\\"a\\\":1}\"},{\"type\":\"message\",\"data\":\"x\\ny\"}]";
        assertThat((List<?>) events).map(Object::toString).containsExactly(expected, expected, "7-1");
    }

    @Test
    void resumesBeforeAnIncompleteEvent() {
        Object ids = call(
                "event-stream.js",
                "const parser = new m.EventParser(); const ids = [];"
                        + "for (const part of ['id: 7-1\\n\\n', 'event: keys\\nid: 7-2\\ndata: {', '}\\n', '\\n', 'data: no id\\n\\n']) {"
                        + "  parser.push(part); ids.push(parser.lastId);"
                        + "} return ids;");

        assertThat((List<?>) ids).map(Object::toString).containsExactly("7-1", "7-1", "7-1", "7-2", "7-2");
    }

    @Test
    void holdsNoConnectionWhileAnotherPageIsShown() {
        Object seen = call(
                "event-stream.js",
                "return (async () => { const signals = []; const lost = []; const fetchNow = window.fetch;"
                        + "window.fetch = (url, init) => String(url).endsWith('/probe') ? new Promise((done, fail) => {"
                        + "  signals.push(init.signal); init.signal.addEventListener('abort', fail); }) : fetchNow(url, init);"
                        + "m.followEvents('probe', {onLost: failure => lost.push(failure)});"
                        + "dispatchEvent(new Event('pagehide')); const stopped = signals[0].aborted;"
                        + "await new Promise(done => setTimeout(done)); dispatchEvent(new Event('pageshow'));"
                        + "while (signals.length < 2) await new Promise(done => setTimeout(done));"
                        + "window.fetch = fetchNow; return [stopped, signals[1].aborted, lost.length]; })();");

        assertThat((List<?>) seen).map(Object::toString).containsExactly("true", "false", "0");
    }

    @Test
    void keepsNumbersThatADoubleWouldRound() {
        Object numbers = call(
                "json.js",
                "const read = m.parseJson('{\"a\":18446744073709551615,\"b\":3,\"c\":\"18446744073709551615\"}');"
                        + "return [String(read.a), typeof read.b, typeof read.c];");

        assertThat((List<?>) numbers).map(Object::toString).containsExactly("18446744073709551615", "number", "string");
    }

    @Test
    void ordersDataMembersFirstAndNumbersByValue() {
        Object ordered = call("members-panel.js", """
                return [['job-10', 'lite'], ['job-9', 'lite'], ['shop', 'data']].map(([node_id, role]) => ({ id: { node_id }, role }))
                  .sort((a, b) => (m.nameOrder(a) < m.nameOrder(b) ? -1 : 1)).map((one) => one.id.node_id).join();
                """);

        assertThat(ordered).isEqualTo("shop,job-9,job-10");
    }

    @Test
    void namesAGeneratedNodeIdByItsWordsUnlessTheyAreAmbiguous() {
        Object names = call("names.js", """
                const ids = ['server:10.0.0.1:10005-ready-dog-roams', 'server:[::1]:1-fair-cat-naps', 'server:[::1]:2-fair-cat-naps', 'my-own-name'];
                m.learnNames(ids.map((node_id) => ({ id: { node_id }, host: null })));
                return ids.map(m.nameOf).join(' ');
                """);

        assertThat(names)
                .isEqualTo("ready-dog-roams server:[::1]:1-fair-cat-naps server:[::1]:2-fair-cat-naps my-own-name");
    }

    @Test
    void ordersServicesTheWorstFirstAndCountsNoDeadOffers() {
        Object services = call("service-model.js", """
                const offers = Object.entries({ a: 'ready dead', b: 'ready ready failing', c: 'ready drained', d: 'drained', e: 'expired', f: 'dead' })
                  .flatMap(([service, states]) => states.split(' ')
                    .map((state) => ({ service, state, provider: state === 'ready', fault: ['failing', 'dead'].includes(state) })));
                return m.servicesOf(offers).map(({ name, state, ready, total }) => `${name} ${state} ${ready}/${total}`).join(', ');
                """);

        assertThat(services)
                .isEqualTo("e down 0/1, f down 0/0, d drained 0/1, c degraded 1/2, b degraded 2/3, a ready 1/1");
    }

    @Test
    void ordersKeysAsTheNodeDoes() {
        Object ordered = call(
                "key-list.js",
                "return ['\\u{1F600}', '\\uFFFD', 'b', 'a', 'ab', ''].sort(m.compareKeys).map(k => escape(k));");

        assertThat((List<?>) ordered)
                .map(Object::toString)
                .containsExactly("", "a", "ab", "b", "%uFFFD", "%uD83D%uDE00");
    }

    @Test
    void appliesChangesOnlyToTheKeysItHasLoaded() {
        Object keys = call(
                "key-list.js",
                "const list = new m.KeyList('c', false); const entry = key => ({key, value: '1', version: 1, status: 'Set'});"
                        + "list.append([entry('ca'), entry('cc')], true);"
                        + "list.apply({changes: [{...entry('cb')}, {...entry('cz')}, {...entry('d')}, {...entry('gossip:c')},"
                        + " {...entry('ca'), version: 2, status: 'Delete'}, {...entry('cc'), value: 'older'}]});"
                        + "return list.items.map(item => item.key + item.value);");

        assertThat((List<?>) keys).map(Object::toString).containsExactly("cb1", "cc1");
    }

    @Test
    void noticesThatAPublicationIsMissing() {
        Object answers = call(
                "cluster-model.js",
                "const model = new m.ClusterModel(); const id = {node_id: 'a', generation_id: 1, gossip_advertise_addr: 'x'};"
                        + "model.setMembers({sequence: 5, members: [{id, state: 'live', service: null, keys: 0, max_version: 1,"
                        + " last_gc_version: 0}]});"
                        + "const keys = sequence => ({sequence, node: id, max_version: sequence, last_gc_version: 0, changes: []});"
                        + "return [model.apply('keys', keys(4), 0), model.apply('keys', keys(6), 0),"
                        + " model.apply('keys', keys(8), 0), [...model.members.values()][0].maxVersion];");

        assertThat((List<?>) answers).map(Object::toString).containsExactly("true", "true", "false", "8");
    }

    @Test
    void findsTheNodeIdsThatSeveralGenerationsHave() {
        Object names = call(
                "cluster-model.js",
                "return [...m.repeatedNames(['a', 'b', 'a', 'c', 'a', 'b'].map(node_id => ({id: {node_id}})))];");

        assertThat((List<?>) names).map(Object::toString).containsExactly("a", "b");
    }

    @Test
    void prefersTheLiveGeneration() {
        Object generations = call(
                "cluster-model.js",
                "const meant = (...states) => { const model = new m.ClusterModel(); const members = states.map((state, i) =>"
                        + " ({id: {node_id: 'a', generation_id: i + 1, gossip_advertise_addr: 'x'}, state}));"
                        + "model.setMembers({sequence: 1, members}); return model.byNodeId('a').id.generation_id; };"
                        + "return [meant('dead', 'live', 'dead'), meant('live', 'live'), meant('left', 'dead')];");

        assertThat((List<?>) generations).map(Object::toString).containsExactly("2", "2", "2");
    }

    @Test
    void linksToTheKeysOfAGenerationOnlyIfBothSidesMeanIt() {
        Object links = call("compare-panel.js", """
                const view = (state) => (state === '-' ? null : { state, max_version: 1 });
                const linked = (generations) => m.memberRows(generations.split(' ').map((states, i) => {
                  const [here, there] = states.split('/').map(view);
                  return { id: { node_id: 'a', generation_id: i + 1, gossip_advertise_addr: 'x' }, here, there };
                }), new Map()).map(({ nodeId }) => nodeId ?? '-').join('');
                return ['dead/live live/live', 'dead/live live/-', 'left/dead live/-', 'live/dead -/live', 'live/-'].map(linked).join(' ');
                """);

        assertThat(links).isEqualTo("-a -- -- -a a");
    }

    @Test
    void drawsALineWithGapsWherePhiWasUnknown() {
        Object path = call(
                "history.js",
                "const history = new m.History(5); for (const phi of [9, 0, 4, null, 8, 20]) history.push(phi);"
                        + "return history.path(4, 8, 8);");

        assertThat(path).isEqualTo("M0.0 8.0L1.0 4.0M3.0 0.0L4.0 0.0");
    }

    /** Runs a function body in which {@code m} is the given dashboard module. */
    private static Object call(String module, String body) {
        return browser.runAsync(
                "const [module, done] = arguments;" + "import('/dashboard/' + module).then(m => { " + body
                        + " }).then(done, e => done(String(e)));",
                module);
    }
}
