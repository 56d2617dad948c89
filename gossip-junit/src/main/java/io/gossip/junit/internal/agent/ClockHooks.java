/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The methods that {@link ClockPatch} calls. They return the real time unless the calling thread has a virtual clock. */
public final class ClockHooks {
    private static final ThreadLocal<@Nullable InstantSource> FOR_RETRIES = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable InstantSource> FOR_ALL = new ThreadLocal<>();

    private static final Map<Class<?>, Function<Clock, Object>> NOW = Map.of(
            Instant.class,
            Instant::now,
            LocalDate.class,
            LocalDate::now,
            LocalDateTime.class,
            LocalDateTime::now,
            LocalTime.class,
            LocalTime::now,
            MonthDay.class,
            MonthDay::now,
            OffsetDateTime.class,
            OffsetDateTime::now,
            OffsetTime.class,
            OffsetTime::now,
            Year.class,
            Year::now,
            YearMonth.class,
            YearMonth::now,
            ZonedDateTime.class,
            ZonedDateTime::now);

    private ClockHooks() {}

    /** Sets the clock for the rest of the calling thread's life, for all code or only for {@link ClockPatch#SESSION_RETRIES}. */
    public static void redirect(InstantSource clock, boolean isForAll) {
        FOR_RETRIES.set(clock);
        FOR_ALL.set(isForAll ? clock : null);
    }

    public static long retryMillis() {
        InstantSource clock = FOR_RETRIES.get();
        return clock == null ? System.currentTimeMillis() : clock.millis();
    }

    public static long currentTimeMillis() {
        InstantSource clock = FOR_ALL.get();
        return clock == null ? System.currentTimeMillis() : clock.millis();
    }

    public static long nanoTime() {
        InstantSource clock = FOR_ALL.get();
        return clock == null ? System.nanoTime() : ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
    }

    public static Instant now() {
        InstantSource clock = FOR_ALL.get();
        return clock == null ? Instant.now() : clock.instant();
    }

    public static long millis(InstantSource source) {
        return replace(source).millis();
    }

    public static Instant instant(InstantSource source) {
        return replace(source).instant();
    }

    /** {@return the virtual form of what a method {@code now} has returned} Its argument is a zone, a clock or absent. */
    public static Object correct(@Nullable Object argument, Object real) {
        InstantSource clock = FOR_ALL.get();
        if (clock == null || (argument instanceof Clock given && !isSystem(given))) {
            return real;
        }
        ZoneId zone = argument instanceof ZoneId given ? given : ZoneId.systemDefault();
        return NOW.getOrDefault(real.getClass(), otherCalendar -> real)
                .apply(clock.withZone(argument instanceof Clock given ? given.getZone() : zone));
    }

    private static InstantSource replace(InstantSource source) {
        InstantSource clock = FOR_ALL.get();
        return clock != null && isSystem(source) ? clock : source;
    }

    private static boolean isSystem(InstantSource source) {
        return source.getClass() == Clock.systemUTC().getClass() || source.equals(InstantSource.system());
    }
}
