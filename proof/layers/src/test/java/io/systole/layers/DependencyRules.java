package io.systole.layers;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Dependency rules made from `Tables`, for the classes below one root package.
///
/// The tests apply them to the real classes and to those of `wronghouse`; only the root differs.
record DependencyRules(String root) {

    List<ArchRule> all() {
        var rules = new ArrayList<ArchRule>();
        rules.addAll(moduleRules());
        rules.addAll(schedulerRules());
        for (Table table : Tables.MODULES_WITH_PACKAGES) rules.addAll(packageRules(table));
        rules.addAll(exportRules());
        return rules;
    }

    /// A module uses only the modules in its row, and every package belongs to a module.
    List<ArchRule> moduleRules() {
        var rules = new ArrayList<ArchRule>();
        rules.add(everyPackageHasARow("modules", areBelowRoot(), this::moduleOf, Tables.MODULES));
        for (Table.Row row : Tables.MODULES.rows()) {
            rules.add(
                    noClasses()
                            .that(belongTo(row.name()))
                            .should()
                            .dependOnClassesThat(belongToAModuleOtherThan(row.name(), row.mayUse()))
                            .because("module `%s` may use: %s".formatted(row.name(), text(row)))
                            .allowEmptyShould(true));
        }
        return rules;
    }

    /// The packages of the scheduler; of these only `graph`, `verification` and the front package use `transition`.
    List<ArchRule> schedulerRules() {
        var rules = new ArrayList<>(packageRules(Tables.SCHEDULER));
        rules.add(
                noClasses()
                        .that(belongTo("scheduler"))
                        .and(
                                describe(
                                        "are outside of "
                                                + text(Tables.PACKAGES_THAT_USE_TRANSITIONS),
                                        it ->
                                                !Tables.PACKAGES_THAT_USE_TRANSITIONS.contains(
                                                        packageOf("scheduler", it))))
                        .should()
                        .dependOnClassesThat(belongTo("transition"))
                        .because(
                                "only the graph and its verification use transitions, and the front package returns it")
                        .allowEmptyShould(true));
        rules.add(finishedPlanIsImmutable());
        rules.add(draftIsNotRead());
        return rules;
    }

    private ArchRule finishedPlanIsImmutable() {
        return classes()
                .that(areIn("scheduler", "plan"))
                .and()
                .haveNameMatching(".*\\.(ActionPlan|Planned\\w*)")
                .should()
                .haveOnlyFinalFields()
                .because("a finished plan does not change")
                .allowEmptyShould(true);
    }

    private ArchRule draftIsNotRead() {
        return noClasses()
                .that(
                        describe(
                                "are in " + text(Tables.PACKAGES_THAT_USE_THE_FINISHED_PLAN),
                                it ->
                                        Tables.PACKAGES_THAT_USE_THE_FINISHED_PLAN.contains(
                                                packageOf("scheduler", it))))
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        ".*\\.scheduler\\.(actions\\.)?plan\\.(PlanDraft|Action|Relation)")
                .because("later packages use the finished plan, not its draft")
                .allowEmptyShould(true);
    }

    /// A package uses only the packages in its row, and every package of the module has a row.
    List<ArchRule> packageRules(Table table) {
        String module = table.heading();
        var rules = new ArrayList<ArchRule>();
        rules.add(
                everyPackageHasARow(
                        "packages of " + module,
                        belongTo(module),
                        it -> packageOf(module, it),
                        table));
        for (Table.Row row : table.rows()) {
            rules.add(
                    noClasses()
                            .that(areIn(module, row.name()))
                            .should()
                            .dependOnClassesThat(areInAPackageOtherThan(module, row))
                            .because(
                                    "package `%s` of `%s` may use: %s"
                                            .formatted(text(row.name()), module, text(row)))
                            .allowEmptyShould(true));
        }
        return rules;
    }

    /// Other modules may use only the exported packages of a module, and some of these are open to certain modules only.
    List<ArchRule> exportRules() {
        var rules = new ArrayList<ArchRule>();
        for (String module : Tables.MODULES.names()) {
            var open =
                    Tables.EXPORTED_PACKAGES
                            .row(module)
                            .map(Table.Row::mayUse)
                            .orElse(List.of("."));
            rules.add(
                    noClasses()
                            .that(belongToOthersThan(module))
                            .should()
                            .dependOnClassesThat(
                                    describe(
                                            "are in an internal package of " + module,
                                            it ->
                                                    belongTo(module).test(it)
                                                            && !open.contains(
                                                                    packageOf(module, it))))
                            .because(
                                    "other modules may use of `%s` only: %s"
                                            .formatted(module, text(open)))
                            .allowEmptyShould(true));
        }
        for (Table.Row row : Tables.RESTRICTED_PACKAGES.rows()) {
            String module = row.name().substring(0, row.name().indexOf('.'));
            String packageName = row.name().substring(row.name().indexOf('.') + 1);
            rules.add(
                    noClasses()
                            .that(belongToOthersThan(module))
                            .and(
                                    describe(
                                            "may not use it",
                                            it -> !row.mayUse().contains(moduleOf(it))))
                            .should()
                            .dependOnClassesThat(areIn(module, packageName))
                            .because(
                                    "`%s` may be used only by: %s".formatted(row.name(), text(row)))
                            .allowEmptyShould(true));
        }
        return rules;
    }

    private ArchRule everyPackageHasARow(
            String what,
            DescribedPredicate<JavaClass> members,
            Function<JavaClass, String> nameOf,
            Table table) {
        return classes()
                .that(members)
                .should(
                        be(
                                describe(
                                        "listed among the " + what,
                                        it -> table.names().contains(nameOf.apply(it)))))
                .because("every package has a row in Tables.java and in ARCHITECTURE.md")
                .allowEmptyShould(true);
    }

    private DescribedPredicate<JavaClass> areBelowRoot() {
        return describe("are below " + root, this::isBelowRoot);
    }

    private DescribedPredicate<JavaClass> belongTo(String module) {
        return describe("belong to " + module, it -> moduleOf(it).equals(module));
    }

    private DescribedPredicate<JavaClass> belongToOthersThan(String module) {
        return describe(
                "belong to modules other than " + module,
                it -> !moduleOf(it).isEmpty() && !moduleOf(it).equals(module));
    }

    private DescribedPredicate<JavaClass> belongToAModuleOtherThan(
            String module, List<String> allowed) {
        return describe(
                "belong to another module than " + allowed,
                it ->
                        isBelowRoot(it)
                                && !moduleOf(it).equals(module)
                                && !allowed.contains(moduleOf(it)));
    }

    private DescribedPredicate<JavaClass> areIn(String module, String packageName) {
        return describe(
                "are in %s of %s".formatted(text(packageName), module),
                it -> belongTo(module).test(it) && packageOf(module, it).equals(packageName));
    }

    private DescribedPredicate<JavaClass> areInAPackageOtherThan(String module, Table.Row row) {
        return describe(
                "are in another package than " + text(row),
                it ->
                        belongTo(module).test(it)
                                && !packageOf(module, it).equals(row.name())
                                && !row.mayUse().contains(packageOf(module, it)));
    }

    private static String text(Table.Row row) {
        return row.mayUse().isEmpty() ? "nothing else" : text(row.mayUse());
    }

    private static String text(List<String> packages) {
        return String.join(", ", packages.stream().map(DependencyRules::text).toList());
    }

    private static String text(String packageName) {
        return packageName.equals(".") ? "the front package" : packageName;
    }

    private boolean isBelowRoot(JavaClass it) {
        return it.getPackageName().equals(root) || it.getPackageName().startsWith(root + ".");
    }

    /// The module of a class; empty for classes outside the root package.
    private String moduleOf(JavaClass it) {
        String name = it.getPackageName();
        if (!name.startsWith(root + ".")) return "";
        String below = name.substring(root.length() + 1);
        int dot = below.indexOf('.');
        return dot < 0 ? below : below.substring(0, dot);
    }

    /// The package of a class within its module; a dot for the front package. Subpackages count as their parent
    /// (`cib.xml.reader` is still `xml`), except in the groups of `control` and `scheduler`.
    private String packageOf(String module, JavaClass it) {
        String front = root + "." + module;
        String name = it.getPackageName();
        if (name.equals(front)) return ".";
        if (!name.startsWith(front + ".")) return "";
        String below = name.substring(front.length() + 1);
        if (module.equals("scheduler")) {
            String[] names = below.split("\\.", -1);
            if (!Tables.SCHEDULER_GROUPS.names().contains(names[0])) return names[0];
            return names.length == 1 ? "." : names[1];
        }
        int dot = below.indexOf('.');
        if (module.equals("control")) {
            // A group has no class of its own, apart from its description.
            if (Tables.CONTROL_GROUPS.contains(below) && it.getName().endsWith(".package-info"))
                return ".";
            dot = below.indexOf('.', dot + 1);
        }
        return dot < 0 ? below : below.substring(0, dot);
    }
}
