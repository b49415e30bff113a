/** The hidden fields that identify the saved version on which a form's changes are based. */
export const baseVersionFields = ['revision', 'seen', 'opened']
