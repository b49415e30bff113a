// Not translated in this file: these keys say where a command's refusal is shown. A field's also names its typed text.

/** The board's one message. Only forms and dialogs show their refusals themselves. */
export const boardPlace = 'board'

export const newTopicField = 'topic'
export const topicEditField = (topicId: string): string => `edit topic ${topicId}`
export const titleEditField = (topicId: string): string => `edit title ${topicId}`

/** The field beside the current topic, which stays while topics change. */
export const mainNoteField = 'note'
export const cardNoteField = (topicId: string): string => `note ${topicId}`
export const noteEditField = (lineId: string): string => `edit note ${lineId}`

/** `questionId` is a topic's id, or `wholeHour`. */
export const answerField = (questionId: string): string => `answer ${questionId}`
export const takeawayEditField = 'edit takeaway'
