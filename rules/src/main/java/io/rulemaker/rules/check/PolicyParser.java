package io.rulemaker.rules.check;

import io.rulemaker.rules.check.ParsedPolicy.Code;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AbstractClassTypeDeclarationDescr;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AccumulateDescr.AccumulateFunctionCallDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalBranchDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.FunctionDescr;
import org.drools.drl.ast.descr.GroupByDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsParserException;
import org.drools.drl.parser.ParserError;
import org.kie.internal.builder.conf.LanguageLevelOption;

/** Runs Drools' DRL parser on a file, and {@link CodeParser} on each piece of code in it. */
final class PolicyParser {
  private final SourceText source;
  private final List<Code> code = new ArrayList<>();

  private PolicyParser(SourceText source) {
    this.source = source;
  }

  /** Parses a file; throws a {@link Mistake} for its first syntax error. */
  static ParsedPolicy parse(SourceText source) {
    PolicyParser parser = new PolicyParser(source);
    PackageDescr file = parser.descriptor();
    file.getRules().forEach(parser::addRule);
    file.getWindowDeclarations().forEach(window -> parser.addCondition(window.getPattern()));
    for (FunctionDescr function : file.getFunctions()) {
      parser.addBlock(function, function.getBody(), function.getStartCharacter());
    }
    for (AbstractClassTypeDeclarationDescr type : file.getClassAndEnumDeclarationDescrs()) {
      type.getFields().values().forEach(field -> parser.add(field, field.getInitExpr(), field));
    }
    return new ParsedPolicy(source.text(), file, List.copyOf(parser.code));
  }

  private PackageDescr descriptor() {
    DrlParser parser = new DrlParser(LanguageLevelOption.DRL6);
    try {
      PackageDescr file = parser.parse(false, source.text());
      if (file != null) {
        return file;
      }
    } catch (DroolsParserException e) {
      // The parser has also recorded the exception as an error.
    }
    int offset =
        parser.getErrors().stream()
            .map(ParserError.class::cast)
            .mapToInt(error -> source.offset(error.getRow(), error.getCol()))
            .min()
            .orElse(source.text().length());
    throw SyntaxErrors.explain(source, offset);
  }

  private void addRule(RuleDescr rule) {
    addCondition(rule.getLhs());
    int from = Math.max(rule.getStartCharacter(), source.offset(rule.getConsequenceLine(), 0));
    Stream.concat(
            Stream.ofNullable(rule.getConsequence()),
            new TreeMap<>(rule.getNamedConsequences()).values().stream())
        .forEach(text -> addBlock(rule, text.toString(), from));
  }

  private void addCondition(BaseDescr condition) {
    if (condition instanceof PatternDescr pattern) {
      for (BaseDescr constraint : pattern.getDescrs()) {
        add(constraint, constraint.getText(), constraint.getLine() > 0 ? constraint : pattern);
      }
      if (pattern.getSource() instanceof FromDescr from) {
        add(from, from.getExpression(), pattern);
      } else {
        addCondition(pattern.getSource());
      }
    } else if (condition instanceof AccumulateDescr accumulate) {
      addCondition(accumulate.getInput());
      if (accumulate instanceof GroupByDescr group) {
        add(group, group.getGroupingFunction(), group);
      }
      for (AccumulateFunctionCallDescr function : accumulate.getFunctions()) {
        Arrays.stream(function.getParams()).forEach(text -> add(accumulate, text, accumulate));
      }
    } else if (condition instanceof CollectDescr collect) {
      addCondition(collect.getInputPattern());
    } else if (condition instanceof EvalDescr eval) {
      add(eval, String.valueOf(eval.getContent()), eval);
    } else if (condition instanceof ConditionalBranchDescr branch) {
      if (branch.getCondition() != null) {
        add(branch.getCondition(), String.valueOf(branch.getCondition().getContent()), branch);
      }
      addCondition(branch.getElseBranch());
    } else if (condition instanceof ConditionalElementDescr group) {
      group.getDescrs().forEach(this::addCondition);
    }
  }

  private void add(BaseDescr owner, String text, BaseDescr near) {
    if (text != null) {
      int offset = source.find(text, Math.max(0, near.getStartCharacter()));
      if (offset > near.getEndCharacter() && near.getEndCharacter() >= 0) {
        offset = near.getStartCharacter();
      }
      code.add(new Code(owner, text, new CodeParser(source, text, offset).expression()));
    }
  }

  private void addBlock(BaseDescr owner, String text, int from) {
    int start = from > owner.getEndCharacter() ? owner.getStartCharacter() : from;
    code.add(new Code(owner, text, new CodeParser(source, text, source.find(text, start)).block()));
  }
}
