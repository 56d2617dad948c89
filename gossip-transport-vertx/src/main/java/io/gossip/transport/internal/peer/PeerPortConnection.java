/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.function.Function;

/** A TCP connection between two members. Confined. */
public interface PeerPortConnection {
    /** Closes it as the end of the process would. Its owner hears no more. */
    void close();

    /** Closes it with a word, so that the other end sees no death in it. Its owner hears no more. */
    void release();

    /** Asks the other end to identify itself again, which keeps firewalls and proxies from dropping an idle connection. */
    void keepAlive();

    /** Who is told what comes of a connection, on the context of the node. */
    interface Owner {
        /** The other end says who it is: at first, and with each keep-alive. */
        void greeted(NodeIdentity other);

        /** There is no connection, or no longer. */
        void ended(End how);
    }

    /** Why there is none. */
    enum End {
        /** Nobody listens there: the system of the other end says so. */
        REFUSED,
        /** It could not be opened for another reason, or a keep-alive provoked a reset. That says nothing of the other end. */
        FAILED,
        /** It was closed, or broke. */
        CLOSED,
        /** The other end had no more use for it. */
        RELEASED
    }

    /** A test of whether a process still holds a UDP port. */
    interface PortProbe {
        /** Ends the test, and returns whether the other machine has reported the port as closed. */
        boolean finish();
    }

    /** Opens connections. */
    interface Network {
        /** Connects later, says who we are and what for; {@code owner} hears of it, never before this method has returned. */
        PeerPortConnection connect(GossipAddress target, GreetingFrame.Purpose purpose, Owner owner);

        /** Starts a test of a UDP port. The caller must finish it. */
        PortProbe probe(GossipAddress target);

        /** Lets others in from now on; {@return the port at which} */
        int acceptWith(Function<PeerPortConnection, Owner> acceptor);

        /** Lets nobody in any more. */
        void close();
    }
}
