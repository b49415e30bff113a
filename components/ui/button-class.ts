import { cx } from './cx.ts'

/** The style props of a button. `wide` makes it fill its column. */
export type ButtonStyle = {
  variant?: 'primary' | 'secondary' | 'quiet' | 'danger' | undefined
  size?: 'small' | 'medium' | 'large' | undefined
  wide?: boolean | undefined
}

/** The classes of a button, for elements that are neither `Button` nor `ButtonLink`. */
export function buttonClass({ variant = 'primary', size = 'medium', wide = false }: ButtonStyle): string {
  return cx('button', `button-${variant}`, size !== 'medium' && `button-${size}`, wide && 'button-wide')
}
