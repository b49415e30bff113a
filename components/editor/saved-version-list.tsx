import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import type { TextHistory, VersionItem } from '#domains/site/rules-text-versions'
import { t } from '#lib/translation/t'

export function VersionLabel({ version, zone }: { version: VersionItem; zone: string }): ReactNode {
  const { savedAt, author, isAutosave } = version
  return (
    <>
      <Timestamp at={new Date(savedAt)} zone={zone} />{' '}
      <bdi className="text-fine text-muted">{isAutosave ? t('Yours, not saved') : author}</bdi>
    </>
  )
}

/**
 * Lists a text's saved versions. Each is a submit button, so that choosing one keeps the typed text. Place the list
 * after the Save button, since Enter triggers a form's first submit button.
 */
export function VersionList({ history: { versions, timeZone } }: { history: TextHistory }): ReactNode {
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
              <VersionLabel version={version} zone={timeZone} />
            </button>
          </li>
        ))}
      </ol>
    </CollapsibleFields>
  )
}
