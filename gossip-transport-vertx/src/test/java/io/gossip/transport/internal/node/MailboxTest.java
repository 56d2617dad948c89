/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.CapturedWarnings;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MailboxTest {
    private final Queue<Runnable> context = new ArrayDeque<>();
    private final List<Integer> read = new ArrayList<>();

    private void runTasks() {
        while (!context.isEmpty()) {
            context.remove().run();
        }
    }

    @Test
    void keepsItsItemsInOrderWithTheOtherTasksOfTheContext() {
        Mailbox<Integer> mailbox = new Mailbox<>(context::add, read::add, item -> "");
        mailbox.add(1);
        context.add(() -> read.add(2));
        mailbox.add(3);
        context.add(() -> read.add(4));
        runTasks();
        assertThat(read).containsExactly(1, 2, 3, 4);
    }

    @Test
    void keepsTheLatestItemOfEachSubjectUntilTheReaderHasCaughtUp() {
        Mailbox<Integer> mailbox = new Mailbox<>(context::add, read::add, item -> item < 5);
        assertThat(IntStream.range(0, 10_000).filter(mailbox::add).toArray()).containsExactly(Mailbox.CAPACITY);
        assertThat(context).hasSize(Mailbox.CAPACITY);
        runTasks();
        mailbox.add(1);
        mailbox.add(2);
        runTasks();
        assertThat(read).containsExactly(4, 9_999, 1, 2);
    }

    @Test
    void callsDoNotOverlapIfTasksRunWhileTheReaderIsSuspended() {
        Mailbox<Integer> mailbox = new Mailbox<>(
                context::add,
                item -> {
                    read.add(item);
                    runTasks(); // as await() does on a virtual thread
                    read.add(-item);
                },
                item -> "");
        List.of(1, 2, 3).forEach(mailbox::add);
        runTasks();
        assertThat(read).containsExactly(1, -1, 2, -2, 3, -3);
    }

    /** A task on a second context finds the reader suspended, as one on a second virtual thread would. */
    @Test
    @Tag("slow")
    void warnsOnceAboutAReaderThatHoldsUpItems() {
        Vertx vertx = Vertx.vertx();
        Context other = vertx.getOrCreateContext();
        Semaphore resume = new Semaphore(0);
        List<Integer> begun = new CopyOnWriteArrayList<>();
        Mailbox<Integer> mailbox = new Mailbox<>(
                context::add,
                item -> {
                    begun.add(item);
                    resume.acquireUninterruptibly();
                },
                item -> "");
        List.of(1, 2, 3).forEach(mailbox::add);
        try (CapturedWarnings warnings = new CapturedWarnings(Mailbox.class.getName())) {
            vertx.executeBlocking(Executors.callable(context.remove()));
            Waiting.until(resume::hasQueuedThreads, begun::toString);
            other.runOnContext(now -> context.remove().run());
            warnings.await("runOnContext");

            Promise<Void> later = Promise.promise();
            other.runOnContext(now -> {
                context.remove().run();
                vertx.timer(Mailbox.WARNING_MILLIS + 1).onComplete(later);
            });
            Waiting.result(later.future());
            assertThat(warnings.lines()).hasSize(1);
            assertThat(begun).containsExactly(1);

            resume.release(3);
            Waiting.until(() -> begun.equals(List.of(1, 2, 3)), begun::toString);
        } finally {
            resume.release(3);
            Waiting.result(vertx.close());
        }
    }

    @Test
    void continuesAfterTheReaderHasThrown() {
        Mailbox<Integer> mailbox = new Mailbox<>(
                context::add,
                item -> {
                    runTasks();
                    read.add(6 / item);
                },
                item -> "");
        List.of(0, 2, 3).forEach(mailbox::add);
        assertThatThrownBy(this::runTasks).isInstanceOf(ArithmeticException.class);
        runTasks();
        assertThat(read).containsExactly(3, 2);
    }

    @Test
    void theItemsThatSurviveAnOverflowStayInOrder() {
        Mailbox<Integer> mailbox = new Mailbox<>(context::add, read::add, item -> item == 5);
        IntStream.range(0, 2_000).forEach(mailbox::add);
        runTasks();
        assertThat(read).containsExactly(5, 1_999);
    }
}
