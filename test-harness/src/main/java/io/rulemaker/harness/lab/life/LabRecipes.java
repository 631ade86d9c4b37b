package io.rulemaker.harness.lab.life;

import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.admin.recipe.RecipeException;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import java.util.List;
import java.util.Map;

/**
 * Generates configurations for lab applications from Rulemaker's recipes.
 *
 * @param hosts the hosts of the lab
 */
public record LabRecipes(List<LabHost> hosts) implements Application.Recipes {
  @Override
  public String configuration(String recipe, Map<String, String> values) throws LabException {
    try {
      Recipe read = Recipe.read(recipe);
      return read.configuration(read.values(values), hosts.stream().map(LabHost::name).toList());
    } catch (RecipeException e) {
      throw new LabException("application [" + recipe + "]: " + e.getMessage(), e);
    }
  }
}
