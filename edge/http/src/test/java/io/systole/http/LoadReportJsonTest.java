package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.cluster.report.LoadReport;
import io.systole.http.json.Json;
import io.systole.http.json.RecordReader;
import org.junit.jupiter.api.Test;

/// Load reports are part of `/v1/checks`: a client that can't read them knows none of the checks.
class LoadReportJsonTest {
    @Test
    void itsNumbersAreReadAsTheyWereWritten() throws Exception {
        var vm = new LoadReport.Vm("web", new LoadReport.Amount(0.5, 4096), 30);
        assertEquals(vm, RecordReader.readPart(Json.write(vm), LoadReport.Vm.class));
    }
}
