// What the operator has typed but not applied. It belongs to this tab, and survives a reload.

const KEY = 'drafts';

/** Returns {policies: [{name, text, base}], recipes: {RECIPE: {PARAMETER: value}}, openRecipe}; the first policy is in the editor. */
export const drafts = () => ({policies: [], recipes: {}, ...JSON.parse(sessionStorage.getItem(KEY))});

/** Replaces some kinds of drafts. They must contain no password. */
export const saveDrafts = change => sessionStorage.setItem(KEY, JSON.stringify({...drafts(), ...change}));

export const discardDrafts = () => sessionStorage.removeItem(KEY);

/** Discards the drafts if another user has typed them. */
export function claimDrafts(user) {
  if (drafts().user !== user) {
    sessionStorage.setItem(KEY, JSON.stringify({user}));
  }
}
