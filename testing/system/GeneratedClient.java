/* SPDX-License-Identifier: Apache-2.0 */
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.ClusterApi;
import org.openapitools.client.api.EventsApi;
import org.openapitools.client.api.ServicesApi;
import org.openapitools.client.model.Offer;

/** Calls the member at a URL, with a token, through the client of the script generated-clients. Needs -ea. */
public class GeneratedClient {
    public static void main(String[] arguments) throws Exception {
        ApiClient client = new ApiClient().setBasePath(arguments[0]).setReadTimeout(60_000);
        client.setBearerToken(arguments[1]);

        ClusterApi cluster = new ClusterApi(client);
        var member = cluster.members(null, null, null, null, null, null, null).getMembers().get(0);
        assert "east".equals(member.getAdditionalProperty("zone")) : member;
        cluster.membersHead(null, null, null, null, null, null, null);
        try (var stream = new EventsApi(client).eventsCall(null, null, null, null).execute()) {
            assert stream.code() == 200 : stream;
        }

        ServicesApi services = new ServicesApi(client);
        services.offer("plain", 9101, "10m", null);
        services.offer("reports", 9100, "10m", new Offer().metadata(Map.of("version", "2")).shard(3L));
        var reports = services.providers("reports", null, null, null, null, null).getProviders();
        var provider = reports.getProviders().get(0);
        assert provider.getAddress().equals("127.0.0.1:9100") && provider.getShard() == 3 : provider;
        var selected = services.services("version:2", null, null, null, null).getServices();
        assert selected.getServices().equals(List.of(reports)) : selected;
        var targets = services.providers("reports", null, "prometheus", null, null, null).getListTargetGroup();
        assert targets.get(0).getTargets().equals(List.of("127.0.0.1:9100")) : targets;
        var withdrawn = services.withdraw("reports", 9100);
        assert withdrawn.getUnconfirmed().isEmpty() : withdrawn;
    }
}
