'use client'

import { type ReactNode, useEffect, useRef, useState } from 'react'
import { setFieldValue, watchField } from '#components/editor/set-and-watch-field.ts'
import { buttonClass } from '#components/ui/button-class.ts'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { Field, type FieldProps } from '#components/ui/field.tsx'
import { accentCssVariablesOf, defaultAccent } from '#domains/site/rules-accent-color'
import { t } from '#lib/translation/t'

const swatches = () => [
  { name: t('Cobalt'), swatch: defaultAccent },
  { name: t('Teal'), swatch: '#0f766e' },
  { name: t('Green'), swatch: '#15803d' },
  { name: t('Yellow'), swatch: '#facc15' },
  { name: t('Orange'), swatch: '#f97316' },
  { name: t('Red'), swatch: '#be123c' },
  { name: t('Purple'), swatch: '#7e22ce' },
]

type Props = Omit<FieldProps, 'label'> & { defaultValue?: string | undefined }

export function AccentColorField({ defaultValue = defaultAccent, ...field }: Props): ReactNode {
  const input = useRef<HTMLInputElement>(null)
  const [color, setColor] = useState(defaultValue)
  useEffect(() => {
    const element = input.current
    if (!element) return
    const read = () => setColor(element.value)
    read()
    return watchField(element, read)
  }, [])
  return (
    <Field
      {...field}
      label={t('Accent color')}
      hint={t('For buttons and covers. We choose the text on it to be readable.')}
    >
      {(control) => (
        <div className="flex flex-wrap items-center gap-x-6 gap-y-3">
          <div className="flex flex-wrap items-center gap-2">
            {swatches().map(({ name, swatch }) => (
              <button
                key={name}
                type="button"
                aria-label={name}
                aria-pressed={swatch === color}
                className="size-8 rounded-pill ring-ink ring-offset-2 ring-offset-enamel forced-color-adjust-none aria-pressed:ring-2 noscript:hidden"
                style={{ background: swatch }}
                onClick={() => input.current && setFieldValue(input.current, swatch)}
              />
            ))}
            <input
              {...control}
              ref={input}
              type="color"
              defaultValue={defaultValue}
              className="input h-10 min-h-0 w-14 cursor-pointer p-1"
            />
          </div>
          {/* Any `data-theme` attribute makes tokens.css recompute the colors for this element. */}
          <div
            aria-hidden="true"
            data-theme="inherit"
            style={accentCssVariablesOf(color)}
            className="flex items-center gap-3 noscript:hidden"
          >
            <span className={`${buttonClass({ size: 'small' })} pointer-events-none`}>{t('Save a seat')}</span>
            <CountDots filled={4} total={7} label={t('Seats')} />
          </div>
        </div>
      )}
    </Field>
  )
}
