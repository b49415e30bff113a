import { formNameForLink, readAcceptedValues, saveFormDraft } from './form-drafts.ts'

// The page of an emailed link shows the topic that this browser has just sent from it. Looking topics up by their author
// instead would show anonymous ones to anyone who has the link.

export type SentTopic = { id: string; title: string }

// Not translated: a key.
const formNameOf = (token: string) => formNameForLink('topic', token)

/** `id` is that of the form. If it was sent before, the board has the first text, so this keeps it too. */
export async function saveSentTopic(browser: string, token: string, { id, title }: SentTopic): Promise<void> {
  const earlier = await readAcceptedValues(browser, formNameOf(token))
  if (earlier?.values.id !== id)
    await saveFormDraft(browser, formNameOf(token), { values: { id, title }, failure: null })
}

/** Null after ten minutes, and in any other browser. */
export async function readSentTopic(browser: string | null, token: string): Promise<SentTopic | null> {
  const sent = browser ? await readAcceptedValues(browser, formNameOf(token)) : null
  const { id, title } = sent?.values ?? {}
  return id && title ? { id, title } : null
}
