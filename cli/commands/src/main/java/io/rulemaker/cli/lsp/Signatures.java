package io.rulemaker.cli.lsp;

import io.rulemaker.rules.check.Call;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.lsp4j.ParameterInformation;
import org.eclipse.lsp4j.SignatureHelp;
import org.eclipse.lsp4j.SignatureInformation;
import org.jspecify.annotations.NullMarked;

/** Describes the parameters of the conclusion that is being typed. */
@NullMarked
final class Signatures {
  private Signatures() {}

  /** Returns all forms, and selects the shortest one that has the current argument. */
  static SignatureHelp of(Call call) {
    List<Executable> forms = call.overloads();
    int active =
        IntStream.range(0, forms.size())
            .filter(i -> call.argument() < forms.get(i).getParameterCount())
            .findFirst()
            .orElse(forms.size() - 1);
    return new SignatureHelp(
        forms.stream().map(Signatures::describe).toList(), active, call.argument());
  }

  private static SignatureInformation describe(Executable form) {
    List<String> parameters =
        Stream.of(form.getParameters())
            .map(each -> each.getType().getSimpleName() + " " + each.getName())
            .toList();
    String name =
        form instanceof Constructor ? form.getDeclaringClass().getSimpleName() : form.getName();
    SignatureInformation signature =
        new SignatureInformation(name + "( " + String.join(", ", parameters) + " )");
    signature.setParameters(parameters.stream().map(ParameterInformation::new).toList());
    return signature;
  }
}
