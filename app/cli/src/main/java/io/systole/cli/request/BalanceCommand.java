package io.systole.cli.request;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.request.balance.BalanceMove;
import io.systole.control.request.balance.BalancePlan;
import io.systole.control.request.change.Progress;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.preview.BalancePlanText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/// `systole balance`: relieves the fullest hosts by live migrations, one at a time.
public final class BalanceCommand extends ClusterCommand {
    private final ChangeOptions change = new ChangeOptions(options);

    public BalanceCommand(ClusterAccess access) {
        super(access);
        describe(
                "balance",
                "Relieve the fullest hosts by live migration, by measured load.",
                ExitCodes.change(
                        "11:not used", "12:a VM has not arrived on its target", "66:not used"),
                "  systole balance --plan     each move, with its effect",
                "  systole balance",
                "  systole balance --no-wait  only the first move");
    }

    @Override
    public Integer call() throws InterruptedException {
        var cluster = connect();
        cluster.cluster().repeatPrechecks();
        BalancePlan plan =
                BalancePlan.of(cluster.view(), BalancePlan.MOST_MOVES, /* moved= */ Set.of());
        var execution = new RequestExecution(cluster, change, this);
        // With --plan and JSON or YAML, the data replaces these lines.
        if (!change.plan.isGiven() || !change.format.isData())
            new BalancePlanText(plan).lines().forEach(execution::print);
        if (change.plan.isGiven())
            return finish(plan, plan.moves().isEmpty() ? CommandLine.ExitCode.OK : ExitCodes.LIVE);
        // The JSON or YAML output has the moves that were made, and the load after them.
        var made = new ArrayList<BalanceMove>();
        int exitCode = move(cluster, execution, plan, made);
        return finish(
                new BalancePlan(
                        made,
                        plan.notes(),
                        plan.before(),
                        ClusterLoad.of(cluster.snapshot()).loads()),
                exitCode);
    }

    /// Executes the moves, and returns the exit code. Each move is planned again before it starts, because the cluster may
    /// change during the minutes that a move takes. No VM is moved twice.
    ///
    /// @param made receives the moves that were made
    private int move(
            OperatedCluster cluster,
            RequestExecution execution,
            BalancePlan plan,
            List<BalanceMove> made)
            throws InterruptedException {
        Instant deadline = change.deadline(cluster.now());
        var moved = new HashSet<String>();
        for (BalanceMove planned : plan.moves()) {
            var next = new ArrayList<BalanceMove>();
            cluster.cluster()
                    .update(_ -> {
                        if (execution.watcher().until(BalanceCommand::idle, deadline)
                                instanceof Progress.UnderWay)
                            throw new Failure(
                                    Failure.TIMEOUT, "Timed out. No further VM is moved.");
                        ClusterView view = cluster.view();
                        next.clear();
                        next.addAll(BalancePlan.of(view, /* mostMoves= */ 1, moved).moves());
                        if (next.isEmpty()) return ClusterReply.accepted();
                        BalanceMove move = next.getFirst();
                        if (!move.equals(planned))
                            execution.print("The plan has changed. Next: " + move.sentence());
                        return cluster.change(
                                view.document(), move.in(view.snapshot(), change.reason.given()));
                    })
                    .ifRefused(Failure::refusedByCluster);
            if (next.isEmpty()) break;
            BalanceMove move = next.getFirst();
            if (change.noWait.isGiven()) {
                made.add(move);
                execution.print(move.request().continuationMessage());
                break;
            }
            int exitCode = execution.follow(move.request(), deadline);
            if (exitCode != CommandLine.ExitCode.OK) return exitCode;
            made.add(move);
            moved.addAll(ResourceSettings.primitives(cluster.document(), move.resource()));
            moved.addAll(move.companions());
        }
        return CommandLine.ExitCode.OK;
    }

    private static Progress idle(ClusterView view) {
        return view.isSettled() ? new Progress.Done("") : new Progress.UnderWay("");
    }

    private int finish(BalancePlan plan, int exitCode) {
        print(change.format.render(() -> plan));
        return exitCode;
    }
}
