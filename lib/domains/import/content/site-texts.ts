import type { PlannedText, Verdict } from '#domains/import/planned-item-types'
import { createSite, readSite, readSiteTexts, saveSite, saveSiteText } from '#domains/site/store'
import { markdownKindOfSiteText } from '#domains/site/view'
import { defaultSite } from '#domains/site/view-default-site'
import { uneditedWordingsOf } from '#domains/site/view-default-texts'
import type { Tx } from '#lib/db/client'
import { renderMarkdown } from '#lib/markdown/render'
import { t } from '#lib/translation/t'
import { unwrapOrAbort, type WriteContext } from './write-context.ts'

const collapseSpaces = (text: string) => text.replace(/\s+/g, ' ').trim()

/** Skips imported site texts where the site has its own version, unless the organizer chose to replace those. */
export async function skipExistingSiteTexts(
  tx: Tx,
  verdicts: readonly Verdict<PlannedText>[],
  replaces: boolean,
): Promise<void> {
  const [site, texts] = [await readSite(tx), await readSiteTexts(tx)]
  for (const verdict of verdicts) {
    const { field, text } = verdict.item
    const isSetting = field === 'name' || field === 'frequency' || field === 'topics'
    const own = collapseSpaces(isSetting ? [site?.[field] ?? ''].flat().join('\n') : texts[field].markdown)
    const isOwn = own !== '' && (isSetting || !uneditedWordingsOf(field).map(collapseSpaces).includes(own))
    if (own === collapseSpaces(text)) verdict.outcome = 'known'
    else if (isOwn && replaces) verdict.note = t('Replaces yours.')
    else if (isOwn)
      Object.assign(verdict, { outcome: 'excluded', note: t('You have your own, so we keep it.'), siteHasOwn: true })
  }
}

/**
 * Saves site texts and raises the settings' revision, so that settings forms that are already open detect the change.
 * The caller must lock the Site row.
 */
export async function writeSiteTexts({ tx, now }: WriteContext, items: readonly PlannedText[]): Promise<void> {
  await createSite(tx, { name: defaultSite.name, stage: 'empty' })
  const site = (await readSite(tx)) ?? defaultSite
  const { stage: _stage, logoVersion: _logo, mailLogo: _mailLogo, revision: _revision, board, ...row } = site
  for (const item of items) {
    const { field, text } = item
    if (field === 'topics') row.topics = text.split('\n')
    else if (field === 'name' || field === 'frequency') row[field] = text
    else await saveSiteText(tx, field, unwrapOrAbort(item, renderMarkdown(text, markdownKindOfSiteText(field))))
  }
  await saveSite(tx, { ...row, ...board }, now)
}
