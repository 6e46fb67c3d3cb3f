export const CODE_WITHHELD =
  "You have not solved this kata yet. The others' code opens once you have, so that you can find your own way first.";

export const NO_SHARED_CODE = "Nobody else has shared their code for this kata.";
