/**
 * CSS that sets a custom property for each color, for styles that the build doesn't process. They can't use
 * `light-dark()`, which needs Safari 17.5 or Chrome 123. The theme `auto` follows the device.
 */
export function themeColorsCss(
  colors: Record<string, readonly [light: string, dark: string]>,
  theme: 'light' | 'dark' | 'auto' = 'auto',
): string {
  if (theme === 'auto')
    return `${themeColorsCss(colors, 'light')}\n@media (prefers-color-scheme: dark) { ${themeColorsCss(colors, 'dark')} }`
  const properties = Object.entries(colors).map(
    ([name, [light, dark]]) => `--${name}: ${theme === 'dark' ? dark : light}`,
  )
  return `:root { color-scheme: ${theme}; ${properties.join('; ')} }`
}
