/** By design problem, the challenge that the user has left to read up on it. Their board opens there again. */
export const leftChallenges: Map<string, string> = new Map();
