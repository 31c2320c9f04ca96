package io.systole.layers;

import java.util.List;
import java.util.stream.Stream;

/// Which module or package may use which. ARCHITECTURE.md describes them in the same order.
///
/// To the left of the bar stands a module or a package, to the right what it may use besides itself. A row uses only rows above it.
/// Every package needs a row, so a new package begins with a row here, and changing a row is a design decision.
final class Tables {

    /// The modules. The package of a module is `io.systole.` and its name.
    static final Table MODULES =
            Table.of(
                    "io.systole",
                    """
                    model      |
                    cib        | model
                    transition | model
                    scheduler  | model cib transition
                    simulator  | model cib transition scheduler
                    control    | model cib transition scheduler simulator
                    simulated  | model cib transition scheduler simulator control
                    pacemaker  | model cib transition scheduler control
                    host       | model cib scheduler control pacemaker
                    http       | model cib scheduler control
                    schedulerd | model cib transition scheduler control pacemaker
                    operator   | model cib scheduler control pacemaker host http
                    cli        | model cib transition scheduler simulator control simulated pacemaker host http
                    """);

    /// The core modules, for which the rules of `CoreRules` hold as well.
    static final List<String> CORE =
            List.of("model", "cib", "transition", "scheduler", "simulator", "control");

    /// The packages of the scheduler, without the names of their [groups][#SCHEDULER_GROUPS].
    static final Table SCHEDULER =
            Table.of(
                    "scheduler",
                    """
                    inventory    |
                    transfer     | inventory
                    migrationhistory | inventory transfer
                    hostfact     | inventory migrationhistory
                    service      | inventory
                    storage      | inventory
                    alarm        | inventory migrationhistory storage
                    situation    | inventory transfer migrationhistory hostfact service alarm storage
                    status       | inventory transfer migrationhistory hostfact service alarm situation storage
                    drift        | inventory migrationhistory situation
                    constraint   | inventory situation storage
                    decision     | inventory transfer migrationhistory situation storage hostfact
                    need         | inventory migrationhistory situation constraint decision storage alarm
                    observe      | inventory transfer migrationhistory hostfact service alarm situation drift storage constraint need
                    preference   | inventory transfer migrationhistory situation constraint decision
                    capacity     | inventory migrationhistory situation decision constraint
                    colocation   | inventory situation constraint decision
                    promotion    | inventory situation constraint decision colocation
                    assignment   | inventory transfer migrationhistory hostfact situation constraint decision capacity colocation promotion
                    plan         | inventory
                    planning     | inventory situation drift constraint decision plan
                    probe        | inventory transfer migrationhistory situation decision plan planning
                    migration    | inventory migrationhistory service situation drift decision plan probe
                    recurring    | inventory migrationhistory alarm situation drift decision plan planning
                    notification | inventory situation decision plan planning
                    operation    | inventory migrationhistory situation drift constraint decision plan planning migration recurring notification capacity
                    remote       | inventory situation decision plan planning
                    fencing      | inventory migrationhistory situation decision plan planning notification
                    dependency   | inventory situation drift constraint decision need plan planning
                    precedence   | inventory situation constraint decision need plan planning migrationhistory hostfact
                    ordering     | inventory situation constraint decision need plan planning notification precedence
                    graph        | inventory transfer migrationhistory situation decision plan
                    verification | inventory transfer migrationhistory hostfact situation constraint
                    outage       | inventory transfer migrationhistory hostfact situation drift constraint decision need plan capacity
                    replanning   | capacity inventory migrationhistory hostfact situation constraint decision need outage
                    recovery     | inventory transfer migrationhistory service situation constraint decision need plan precedence outage replanning storage hostfact
                    ban          | inventory transfer migrationhistory hostfact situation constraint decision need plan outage replanning
                    hold         | inventory transfer migrationhistory situation constraint decision need plan outage replanning ban storage
                    arrangement  | inventory hostfact situation constraint decision need capacity promotion plan outage replanning
                    explain      | inventory transfer migrationhistory hostfact service alarm situation drift observe constraint decision plan outage recovery storage need
                    .            | *
                    """);

    /// The groups of the scheduler, each with its packages in the order of their rows.
    static final Table SCHEDULER_GROUPS =
            Table.of(
                    "groups of the scheduler",
                    """
                    facts     | inventory transfer migrationhistory hostfact service storage alarm situation status drift constraint
                    placement | decision need observe preference capacity colocation promotion assignment
                    actions   | plan planning probe migration recurring notification operation remote fencing
                    order     | dependency precedence ordering graph verification
                    result    | outage replanning recovery ban hold arrangement explain
                    """);

    /// The groups of packages in `control`. Each uses only those before it.
    static final List<String> CONTROL_GROUPS =
            List.of("cluster", "guest", "past", "assessment", "request", "text");

    /// The other modules with several packages. A dot is the front package.
    ///
    /// In `cib` the lowest package is the document as written; the packages above interpret it.
    static final List<Table> MODULES_WITH_PACKAGES =
            List.of(
                    Table.of(
                            "cib",
                            """
                            document |
                            patch    | document
                            secret   | document
                            rule     | document
                            config   | document rule
                            status   | document rule config
                            .        | document rule config status
                            xml      | . document rule config status
                            validation | . document rule config status xml
                            """),
                    Table.of(
                            "transition",
                            """
                            .   |
                            xml | .
                            """),
                    Table.of(
                            "simulator",
                            """
                            .     |
                            forecast | .
                            remedy   | . forecast
                            audit    | . forecast remedy
                            """),
                    Table.of(
                            "control",
                            """
                            cluster.secret    |
                            cluster.quorum    |
                            cluster.edit      | cluster.secret
                            cluster.report    | cluster.quorum cluster.edit
                            cluster.view      | cluster.quorum cluster.edit cluster.report
                            cluster.workflow  | cluster.secret cluster.quorum cluster.edit cluster.report cluster.view
                            cluster.access    | cluster.edit
                            cluster.load      | cluster.edit cluster.report cluster.view
                            guest.definition  |
                            .                 | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow guest.definition
                            guest.xen         | cluster.edit cluster.report cluster.view
                            guest.migration   | cluster.edit cluster.report cluster.view
                            guest.facts       | cluster.edit cluster.report cluster.view guest.definition guest.migration
                            guest.replication | cluster.edit cluster.report guest.definition . guest.migration guest.facts
                            guest.network     | cluster.edit cluster.report cluster.view . guest.migration
                            guest.vm          | cluster.edit cluster.report cluster.view guest.definition guest.migration
                            past.trace        | cluster.edit cluster.report guest.facts
                            past.history      | cluster.secret cluster.edit cluster.report cluster.view cluster.workflow guest.facts past.trace
                            past.comparison   |
                            past.review       | cluster.edit cluster.view past.trace past.history
                            assessment.why    | cluster.report cluster.view
                            assessment.status | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow .
                            assessment.risk   | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow cluster.load guest.definition . guest.migration guest.facts assessment.status
                            request.change    | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow guest.definition guest.migration guest.facts guest.vm assessment.why assessment.risk
                            request.plan      | cluster.edit cluster.view cluster.workflow request.change
                            request.execution | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow . past.history assessment.risk request.change request.plan
                            request.lifecycle | cluster.edit cluster.report cluster.view guest.definition . guest.migration guest.vm past.history request.change request.execution
                            request.balance   | cluster.edit cluster.report cluster.view cluster.workflow cluster.load assessment.risk request.change
                            request.service   | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow . guest.migration request.change
                            text.format       | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow assessment.why assessment.status
                            text.preview      | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow guest.migration assessment.status assessment.risk request.change request.plan request.balance text.format
                            text.output       | cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow cluster.load . past.history assessment.why assessment.status assessment.risk request.change request.execution text.format
                            """),
                    Table.of(
                            "pacemaker",
                            """
                            libqb    |
                            libbz2   |
                            wire     | libbz2
                            archive  | libbz2
                            tools    | libqb wire
                            handover | tools
                            watch    | libqb wire
                            live     | libqb wire tools watch
                            journal  | watch
                            """),
                    Table.of(
                            "host",
                            """
                            files      |
                            protocol   |
                            ssh        |
                            check      | files
                            driver     | files protocol check
                            state      | files
                            network    | files
                            helper     | files protocol ssh check driver state network
                            service    | files protocol check
                            facts      | protocol
                            definition | protocol
                            precheck   | protocol facts
                            load       | protocol
                            migration  | protocol
                            """),
                    Table.of(
                            "http",
                            """
                            json   |
                            client | json
                            feed   | json
                            api    | json feed client
                            .      | json feed api
                            """),
                    Table.of(
                            "operator",
                            """
                            settings    |
                            certificate |
                            peer        | certificate
                            memory      |
                            signin      |
                            helper      | memory
                            .           | *
                            """),
                    Table.of(
                            "cli",
                            """
                            render      |
                            command     | render
                            files       | command
                            conformance | command
                            simulate    | render command files
                            review      | render command files
                            scheduler   | render command
                            access      | command scheduler
                            report      | command files access
                            status      | render command simulate access
                            request     | command access
                            fence       | render command access request
                            maintenance | command access request
                            history     | render command access request
                            vm          | command access request scheduler
                            dependency  | command access request
                            live        | access status request fence maintenance history vm dependency
                            dev         | render command files access live
                            .           | *
                            """));

    /// The packages of a module that other modules may use. Without a row, that is the front package only.
    static final Table EXPORTED_PACKAGES =
            Table.of(
                    "exported packages",
                    """
                    cib        | . document config status rule xml validation patch secret
                    transition | . xml
                    scheduler  | . transfer migrationhistory hostfact service observe verification explain outage storage
                    simulator  | . forecast remedy audit
                    control    | cluster.secret cluster.quorum cluster.edit cluster.report cluster.view cluster.workflow cluster.access cluster.load guest.definition . guest.xen guest.migration guest.facts guest.replication guest.network guest.vm past.trace past.history past.comparison past.review assessment.why assessment.status assessment.risk request.change request.plan request.execution request.lifecycle request.balance request.service text.format text.preview text.output
                    http       | . json client
                    pacemaker  | libqb wire archive tools handover watch live journal
                    host       | files protocol ssh check helper service facts definition precheck load migration
                    """);

    /// Exported packages that only some modules may use: the package, then these modules.
    static final Table RESTRICTED_PACKAGES =
            Table.of(
                    "restricted packages",
                    """
                    cib.xml        | simulator control simulated pacemaker host http schedulerd cli
                    cib.validation | simulator control http schedulerd operator cli
                    cib.patch      | control pacemaker http operator cli
                    transition.xml | simulator pacemaker schedulerd cli
                    """);

    /// Libraries that a single package of core may use: the package, then the libraries' packages.
    static final Table LIBRARIES =
            Table.of(
                    "libraries",
                    """
                    cib.xml | com.fasterxml.aalto org.codehaus.stax2
                    """);

    /// The only packages of the scheduler that use the transition graph.
    static final List<String> PACKAGES_THAT_USE_TRANSITIONS = List.of("graph", "verification", ".");

    /// Packages of the scheduler that use the finished plan, and must not use its draft.
    static final List<String> PACKAGES_THAT_USE_THE_FINISHED_PLAN =
            List.of("graph", "outage", "replanning", "ban", "hold", "arrangement", "explain");

    /// All tables in which a row uses only rows above it.
    static List<Table> ordered() {
        return Stream.concat(Stream.of(MODULES, SCHEDULER), MODULES_WITH_PACKAGES.stream())
                .toList();
    }

    private Tables() {}
}
