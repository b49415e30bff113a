import type { ReactNode } from 'react'
import { LocalTimestamp } from '#components/organize/local-timestamp.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import type { TextHistory, VersionItem } from '#domains/site/rules-text-versions'
import { localTimeBy, type ZoneOffsets } from '#lib/time/local-time'
import { t } from '#lib/translation/t'

export function VersionLabel({ version, offsets }: { version: VersionItem; offsets: ZoneOffsets }): ReactNode {
  const { savedAt, author, isAutosave } = version
  return (
    <>
      <SavedAt at={new Date(savedAt)} offsets={offsets} />{' '}
      <bdi className="text-fine text-muted">{isAutosave ? t('Yours, not saved') : author}</bdi>
    </>
  )
}

/**
 * Lists a text's saved versions. Each is a submit button, so that choosing one keeps the typed text. Place the list
 * after the Save button, since Enter triggers a form's first submit button.
 */
export function VersionList({ history: { versions, offsets } }: { history: TextHistory }): ReactNode {
  if (versions.length === 0) return null
  return (
    <CollapsibleFields title={t('Versions')} summary={String(versions.length)}>
      <p className="field-hint">{t('Choose one to compare or restore it. Readers never see these.')}</p>
      <ol className="-m-1 grid max-h-80 overflow-y-auto p-1">
        {versions.map((version) => (
          <li key={version.id}>
            <button
              type="submit"
              formNoValidate
              name="compare"
              value={version.id}
              className="grid min-h-11 w-full content-center rounded-field px-2 py-1 text-start text-rim -outline-offset-2 hover:bg-rim-soft"
            >
              <VersionLabel version={version} offsets={offsets} />
            </button>
          </li>
        ))}
      </ol>
    </CollapsibleFields>
  )
}

export function SavedAt({ at, offsets }: { at: Date; offsets: ZoneOffsets }): ReactNode {
  return <LocalTimestamp at={at} local={localTimeBy(offsets, at)} />
}
