package io.systole.control.assessment.why;

import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.scheduler.result.explain.NodeChoice;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.AdvisedImpact;
import java.util.List;
import java.util.Optional;

/// The explanations that accompany a plan: the answers that the user has asked for, and others that are worth showing. [WhyText]
/// formats the answers to `why` and `why-not`.
///
/// @param whys    answers to "why?"
/// @param whyNots answers to "why not there?"
/// @param choices how nodes were chosen, for the resources asked about or for all
/// @param impact  what the plan means for everything that runs
/// @param words   turns the scheduler's reasons into sentences
public record Answers(
        List<AdvisedAnswer<Why>> whys,
        List<AdvisedAnswer<WhyNot>> whyNots,
        List<NodeChoice> choices,
        Optional<AdvisedImpact> impact,
        OperatorReasonText words) {
    public static final Answers NONE =
            new Answers(List.of(), List.of(), List.of(), Optional.empty(), OperatorReasonText.NONE);

    public Answers {
        whys = List.copyOf(whys);
        whyNots = List.copyOf(whyNots);
        choices = List.copyOf(choices);
    }

    public static Answers why(
            List<AdvisedAnswer<Why>> whys, List<NodeChoice> choices, OperatorReasonText words) {
        return new Answers(whys, List.of(), choices, Optional.empty(), words);
    }

    public static Answers whyNot(Optional<AdvisedAnswer<WhyNot>> answer, OperatorReasonText words) {
        return new Answers(
                /* whys= */ List.of(),
                answer.stream().toList(),
                /* choices= */ List.of(),
                /* impact= */ Optional.empty(),
                words);
    }

    public boolean isEmpty() {
        return whys.isEmpty() && whyNots.isEmpty();
    }

    public Optional<NodeChoice> choice(String resource) {
        return choices.stream().filter(choice -> choice.resource().equals(resource)).findFirst();
    }
}
