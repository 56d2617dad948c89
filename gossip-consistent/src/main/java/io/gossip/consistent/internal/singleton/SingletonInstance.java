/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.singleton;

import java.util.concurrent.CompletableFuture;

/** One run of a singleton, under one fencing token. Its methods are called, and its futures complete, on the member's thread. */
public interface SingletonInstance {
    /** {@return a future that completes when the instance has started} It never completes if the start fails. */
    CompletableFuture<Void> started();

    /** {@return a future that completes if the instance begins to end by itself} It may also complete after {@link #stop}. */
    CompletableFuture<Void> stopping();

    /** {@return a future that completes, before {@link #stopping}, if the instance stops because it has seen the lease run out} */
    CompletableFuture<Void> expiring();

    /** {@return a future that completes, before {@link #ended}, if the instance has abandoned its stop at the end of the lease} */
    CompletableFuture<Void> overdue();

    /** {@return a future that completes when the instance has stopped or has failed to start} It never fails. */
    CompletableFuture<Void> ended();

    /** {@return a future that completes when the instance's event loop has run a task} It also works after the end of the instance. */
    CompletableFuture<Void> probe();

    /** Begins to stop the instance, as soon as it has started. */
    void stop();

    /** Frees the resources of an instance that did not stop in time. */
    void abandon();
}
