// Not translated in this file: these keys say where a command's refusal is shown.

export const topicPlace = (topicId: string): string => `topic ${topicId}`
export const linePlace = (lineId: string): string => `line ${lineId}`
