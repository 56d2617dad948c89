/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.vertx.core.Vertx;
import io.vertx.ext.web.tests.handler.SessionHandlerTestBase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The suite that vertx-web runs on each of its session stores, with a {@link GossipSessionStore} in a cluster of two. It needs the
 * port 8080, so {@code testing/system/sessions} runs it in a network namespace.
 *
 * <p>{@link GossipSessionHandlerIT} has four more tests, which are about the generic store. {@code testRetryTimeout} demands its long
 * retry, {@code testClusteredSession} and {@code testDelayedLookupWithRequestUpgrade} create it themselves, and
 * {@code testSessionSerializationNullPrincipal} tests its session class.
 *
 * <p>The overridden tests allow a step 500 ms of real time, so only the long form runs them, which has the machine to itself.
 */
@SuppressWarnings("JUnitMethodInvoked") // the overrides run the inherited tests
public class SessionStoreSuiteIT extends SessionHandlerTestBase {
    private static final List<Vertx> members = new ArrayList<>();

    @BeforeAll
    static void startMembers() {
        ClusterManagers managers = new ClusterManagers();
        for (int i = 0; i < 2; i++) {
            members.add(Vertx.builder()
                    .withClusterManager(managers.next())
                    .buildClustered()
                    .await());
        }
    }

    @AfterAll
    static void stopMembers() {
        members.forEach(member -> member.close().await());
    }

    @BeforeEach
    void createStore() {
        store = GossipSessionStore.create(members.get(0));
        store.clear().await();
    }

    @Test
    @Override
    @EnabledIfSystemProperty(named = "gossip.sessions.long", matches = "true")
    public void testSessionFields() throws Exception {
        super.testSessionFields();
    }

    @Test
    @Override
    @EnabledIfSystemProperty(named = "gossip.sessions.long", matches = "true")
    public void testSessionExpires() throws Exception {
        super.testSessionExpires();
    }

    @Test
    @Override
    @EnabledIfSystemProperty(named = "gossip.sessions.long", matches = "true")
    public void testDestroySession() throws Exception {
        super.testDestroySession();
    }

    @Test
    @Override
    @EnabledIfSystemProperty(named = "gossip.sessions.long", matches = "true")
    public void testLastAccessed2() throws Exception {
        super.testLastAccessed2();
    }

    /** The requests of {@code testRetryTimeout}, without its demand that the last one takes 2.5 s. */
    @Test
    void givesTheCookieOfADestroyedSessionANewSession() throws Exception {
        doTestSessionRetryTimeout();
    }
}
