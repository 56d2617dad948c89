/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationClassLoadingTest {
    interface Cart {}

    interface Order {}

    @Test
    void eachLoaderGetsItsOwnClassWhateverWasLoadedBefore() throws Exception {
        URL[] path = {Cart.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader first = new URLClassLoader(path, null);
                URLClassLoader second = new URLClassLoader(path, null)) {
            for (ClassLoader loader : List.of(first, first, second, first)) {
                for (String name : List.of(Cart.class.getName(), Order.class.getName(), Cart.class.getName())) {
                    assertThat(ApplicationClassLoading.load(name, loader)).isSameAs(loader.loadClass(name));
                }
            }
        }
    }
}
