import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db } from '#lib/db/client'
import { formNameForLink, readAcceptedValues, saveFormDraft } from './form-drafts.ts'

// The page of an emailed link shows the topic that this browser has just sent from it. Looking topics up by their author
// instead would show anonymous ones to anyone who has the link.

// Not translated: a key.
const formNameOf = (token: string) => formNameForLink('topic', token)

export async function saveSentTopic(browser: string, token: string, typed: string): Promise<void> {
  const title = await withoutSecretLinks(db(), typed)
  await saveFormDraft(browser, formNameOf(token), { values: { title }, failure: null })
}

/** Its title. Null after ten minutes, and in any other browser. */
export async function readSentTopic(browser: string | null, token: string): Promise<string | null> {
  const sent = browser ? await readAcceptedValues(browser, formNameOf(token)) : null
  return sent?.values.title ?? null
}
