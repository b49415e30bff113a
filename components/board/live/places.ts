// Not translated in this file: these keys say where a command's refusal is shown.

/** The board's one message. Only forms and dialogs show their refusals themselves. */
export const boardPlace = 'board'
export const linePlace = (lineId: string): string => `line ${lineId}`
