import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { usePressGuard } from '#components/ui/use-just-changed.ts'
import { t } from '#lib/translation/t'
import type { FormOverlaps } from './form-overlaps.ts'

/** Each place that two editors changed: the saved lines beside this editor's, and a button that takes the latter. */
export function OverlapList({ merged }: { merged: FormOverlaps }): ReactNode {
  const places = Object.entries(merged).flatMap(([name, { overlaps }]) =>
    overlaps.map((overlap, index) => ({ ...overlap, id: `${name} ${index}` })),
  )
  // A second press would land on the button that has moved up, and bring back lines that were cut.
  const guard = usePressGuard(String(places.length))

  return (
    <ul className="grid gap-5">
      {places.map(({ id, saved, mine }) => (
        <li key={id} className="grid items-start gap-x-3 gap-y-2 sm:grid-cols-2">
          <Lines label={t('Saved version')} lines={saved} />
          <div className="grid min-w-0 gap-2">
            <Lines label={t('Your version')} lines={mine} />
            <p>
              <SubmitButton
                formNoValidate
                name="useMine"
                value={id}
                variant="secondary"
                size="small"
                {...guard}
                onClick={(event) => guard['aria-disabled'] && event.preventDefault()}
              >
                {t('Use my version')}
              </SubmitButton>
            </p>
          </div>
        </li>
      ))}
    </ul>
  )
}

function Lines({ label, lines }: { label: string; lines: string[] }): ReactNode {
  const text = lines.join('\n').trim()

  return (
    <div className="grid min-w-0 gap-1">
      <p className="font-semibold text-fine">{label}</p>
      <p
        dir="auto"
        className={cx(
          'whitespace-pre-wrap rounded-field border border-line bg-surface px-3 py-2 text-[0.875rem] leading-normal wrap-anywhere',
          text ? 'font-mono' : 'text-muted italic',
        )}
      >
        {text || t('These lines were cut or moved.')}
      </p>
    </div>
  )
}
