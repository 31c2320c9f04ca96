package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.cib.document.Element;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A change that has something which its route does not know, or the CIB can't hold, is refused and changes nothing.
@Tag("ci")
class UnexpectedInputTest {
    @AutoClose private static final TestServer SERVER = TestServer.open();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    POST | resources/db/restart                   | {'acceptOutages':false} | takes no body
                    POST | resources/db/stop?accept_outages=false | `` | no parameter 'accept_outages'
                    POST | resources/db/stop?plan=true            | `` | no parameter 'plan'
                    POST | resources/db/stop?acceptOutages=no     | `` | 'true' or 'false'
                    POST | resources/db/stop?acceptOutages=true&acceptOutages=false | `` | more than once
                    POST | drains?acceptOutages=false | {'hosts':['kvm1']} | no parameter 'acceptOutages'
                    PUT  | wishes/db?reason=a%1Bb | {'kind':'pin','host':'kvm1'} | U+001B
                    POST | drains | {'hosts':['kvm1'],'reason':'a\\u001Bb'} | U+001B
                    PUT  | service-checks/db | {'spec':'https://db/h?******'} | masked
                    """)
    void isRefused(String method, String path, String body, String cause) throws Exception {
        Element before = SERVER.cluster.document();
        SERVER.expect(400, cause, method, "/v1/" + path, body);
        assertSame(before, SERVER.cluster.document());
    }
}
