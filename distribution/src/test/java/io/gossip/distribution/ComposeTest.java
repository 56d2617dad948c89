/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks the five members of the Compose file. YAML merge keys are not resolved. */
class ComposeTest {
    private final JsonNode compose =
            Manifests.tree(SourceTree.read(SourceTree.path("deploy/docker/docker-compose.yml")));

    @Test
    void hasFiveMembersOfWhichTheFirstTwoAreSeedNodes() {
        List<String> names = compose.path("services").propertyNames().stream()
                .filter(name -> !name.equals("credentials"))
                .toList();
        assertThat(names).containsExactly("gossip-1", "gossip-2", "gossip-3", "gossip-4", "gossip-5");
        assertThat(compose.path("x-environment").path("GOSSIP_SEED").asString())
                .isEqualTo("gossip-1:7280,gossip-2:7280");
        for (String name : names) {
            JsonNode environment = compose.path("services").path(name).path("environment");
            assertThat(environment.path("GOSSIP_NODE_ID").asString()).isEqualTo(name);
            assertThat(environment.path("GOSSIP_ADVERTISE_ADDR").asString()).isEqualTo(name + ":7280");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theFirstStartGeneratesTheCredentialsOfTheMembersAndTheNextKeepsThem(@TempDir Path volume) {
        JsonNode member = compose.path("x-member");
        assertThat(member.at("/depends_on/credentials/condition").asString())
                .isEqualTo("service_completed_successfully");
        assertThat(member.at("/volumes/0").asString()).isEqualTo("credentials:/run/secrets/gossip:ro");

        List<String> first = generateCredentials(volume);

        assertThat(first).doesNotHaveDuplicates().allMatch(text -> text.matches("[A-Za-z0-9+/]{48}\n"));
        assertThat(generateCredentials(volume)).isEqualTo(first);
    }

    /** Runs the command of the service, and returns the contents of the files that the members read. */
    private List<String> generateCredentials(Path volume) {
        JsonNode service = compose.at("/services/credentials");
        List<String> command = new ArrayList<>(List.of("env", "-C", volume.toString()));
        service.path("entrypoint").forEach(word -> command.add(word.asString()));
        service.path("command").forEach(word -> command.add(word.asString().replace("$$", "$")));
        SourceTree.run(command);
        return Stream.of("GOSSIP_SECRET_FILE", "GOSSIP_READ_TOKEN_FILE", "GOSSIP_WRITE_TOKEN_FILE")
                .map(name -> compose.path("x-environment").path(name).asString())
                .map(path -> SourceTree.read(volume.resolve(path.replace("/run/secrets/gossip/", ""))))
                .toList();
    }

    @Test
    void theMembersDoNotBuildTheSameTag() {
        assertThat(compose.path("x-member").propertyNames()).contains("build").doesNotContain("image");
    }

    @Test
    void publishesAtTheLoopbackOnlyAndEachPortOnce() {
        TreeSet<String> ports = new TreeSet<>();
        compose.path("services").forEach(service -> service.path("ports").forEach(port -> ports.add(port.asString())));
        assertThat(ports).hasSize(5).allSatisfy(port -> assertThat(port).matches("127\\.0\\.0\\.1:808[1-5]:8080"));
    }
}
