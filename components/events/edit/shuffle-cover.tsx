'use client'

import { type ReactNode, useState } from 'react'
import { Button } from '#components/ui/button.tsx'
import { Checkbox } from '#components/ui/field.tsx'
import { useHydrated } from '#components/ui/use-hydrated.ts'
import { type CoverSpec, generatedCoverSize, generatedCoverUrl, nextCoverSeed } from '#domains/events/pictures/view'
import { t } from '#lib/translation/t'
import type { EventFormFields } from './event-form-state.ts'

type Props = { cover: CoverSpec; fields: EventFormFields }

/** Picks a new seed for the generated cover, which the form saves. Without JavaScript, the button is a checkbox. */
export function ShuffleCoverButton({ cover, fields: { field, typed } }: Props): ReactNode {
  const [seed, setSeed] = useState(Number(typed.coverSeed) || null)
  const hydrated = useHydrated()
  return (
    <div className="grid gap-2">
      {/* biome-ignore lint/performance/noImgElement: it is an SVG file */}
      <img
        src={generatedCoverUrl({ ...cover, seed: seed ?? cover.seed })}
        {...generatedCoverSize}
        alt={t('The generated cover: a café table from above')}
        className="h-auto w-full rounded-field"
      />
      {hydrated ? (
        <div className="flex min-h-11 items-center gap-3">
          <input type="hidden" name="coverSeed" value={seed ?? ''} readOnly />
          <Button type="button" variant="secondary" onClick={() => setSeed(nextCoverSeed(seed ?? cover.seed))}>
            {t('Shuffle')}
          </Button>
          <p className="text-fine text-muted" role="status">
            {seed ? t('Save to keep this one.') : t('Or upload your own.')}
          </p>
        </div>
      ) : (
        <div className="flex min-h-11 items-center">
          <Checkbox
            scope={field('coverSeed').scope}
            name="coverSeed"
            value={String(seed ?? nextCoverSeed(cover.seed))}
            label={t('Shuffle the cover')}
            defaultChecked={seed !== null}
          />
        </div>
      )}
    </div>
  )
}
