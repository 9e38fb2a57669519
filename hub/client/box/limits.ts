/** The count of fewer ballots says too much about each. A device takes this number from no hub. */
export const FEWEST_BALLOTS = 5;
